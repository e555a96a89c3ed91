import type { VNode } from "preact";
import type { ServiceView } from "../../contract";
import { post, v1 } from "../../live/api";
import { shortVersion } from "../../text/words";
import { Action } from "../../ui/action";

interface Props {
  readonly service: ServiceView;
}

export function Restart({ service: { spec } }: Props): VNode {
  const restart = async (): Promise<string> => {
    await post(v1`/services/${spec.name}/restart`);
    return `a restart of ${spec.name} is requested`;
  };
  return (
    <Action
      needs="restartService"
      label="Restart"
      question={`Restart ${spec.name}?`}
      perform={restart}
    >
      <p>
        Its instances are replaced step by step, as in an update. Its definition stays the same.
      </p>
    </Action>
  );
}

export function Promote({ service: { spec, version } }: Props): VNode {
  const promote = async (): Promise<string> => {
    await post(v1`/services/${spec.name}/promote`);
    return `the other instances of ${spec.name} follow the canary`;
  };
  return (
    <Action
      needs="promoteService"
      label="Promote"
      isPrimary
      question={`Promote version ${shortVersion(version)} of ${spec.name}?`}
      perform={promote}
    >
      <p>
        All other instances are replaced by <code>{spec.image}</code>, step by step.
      </p>
    </Action>
  );
}

interface RollBackProps extends Props {
  readonly to: string;
  readonly image: string | undefined;
  readonly isPrimary?: boolean;
}

export function RollBack({ service: { spec }, to, image, isPrimary }: RollBackProps): VNode {
  const rollBack = async (): Promise<string> => {
    await post(v1`/services/${spec.name}/rollback`, { to });
    return `service ${spec.name} rolls back to version ${shortVersion(to)}`;
  };
  return (
    <Action
      needs="rollbackService"
      label="Roll back"
      isPrimary={isPrimary}
      question={`Roll ${spec.name} back to version ${shortVersion(to)}?`}
      perform={rollBack}
    >
      {image !== undefined && (
        <p>
          That version runs <code>{image}</code>.
        </p>
      )}
      <p>
        Your program keeps its own version, and the next <code>covey deploy</code> brings that back.
        Correct the program before you deploy again.
      </p>
    </Action>
  );
}
