import type { VNode } from "preact";
import { code, type ServiceView, sizeCode } from "../../contract";
import { serviceCall } from "../../program/calls";
import { Program } from "../../program/program";
import { queryValue, setQueryValue } from "../../route/router";
import { Section } from "../../ui/page";

interface Field {
  /** The property in the constructs, and its name in the address. */
  readonly property: string;
  readonly label: string;
  readonly present: string | number;
  /** undefined: the text is no value of this property. */
  readonly codeOf: (text: string) => string | undefined;
}

function fieldsOf({ spec }: ServiceView): Field[] {
  const whole = /^\d+$/;
  const fields: Field[] = [
    { property: "image", label: "Image", present: spec.image, codeOf: code },
    {
      property: "instances",
      label: "Instances",
      present: spec.instances,
      codeOf: (text) => (whole.test(text) ? String(Number(text)) : undefined),
    },
    {
      property: "cpus",
      label: "Processors",
      present: spec.cpus,
      codeOf: (text) => (Number(text) > 0 ? String(Number(text)) : undefined),
    },
    {
      property: "memory",
      label: "Memory in MiB",
      present: spec.memMiB,
      codeOf: (text) => (whole.test(text) ? sizeCode(Number(text)) : undefined),
    },
  ];
  return fields.filter(
    ({ property }) => property !== "instances" || !(spec.everywhere ?? spec.scale),
  );
}

/** Writes the lines for a change, and changes nothing itself. */
export function Change({ service }: { readonly service: ServiceView }): VNode {
  const fields = fieldsOf(service);
  const set = Object.fromEntries(fields.map((field) => [field.property, wishedCode(field)]));
  return (
    <div class="columns">
      <Section title="What you want">
        <div class="card fields">
          <p>
            Terraform owns this service, and would undo a change that the console made. Enter new
            values to get the lines for your program.
          </p>
          {fields.map((field) => (
            <Input key={field.property} field={field} />
          ))}
        </div>
      </Section>
      <Section title="What to change">
        <Program call={serviceCall(service)} edits={{ set }} />
      </Section>
    </div>
  );
}

function wishedCode({ property, codeOf }: Field): string | undefined {
  const text = queryValue(property).trim();
  return text === "" ? undefined : codeOf(text);
}

function Input({ field }: { readonly field: Field }): VNode {
  const { property, label, present } = field;
  const isWrong = queryValue(property).trim() !== "" && wishedCode(field) === undefined;
  return (
    <label>
      {label}
      <input
        inputMode={typeof present === "number" ? "decimal" : "text"}
        placeholder={String(present)}
        aria-invalid={isWrong}
        value={queryValue(property)}
        onInput={({ currentTarget }) => setQueryValue(property, currentTarget.value)}
      />
      {isWrong && <span class="problem">This must be a number such as {present}.</span>}
    </label>
  );
}
