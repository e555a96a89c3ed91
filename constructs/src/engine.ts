/**
 * The engine that turns constructs into Terraform's configuration: CDKTF (`cdktf`) or CDK Terrain
 * (`cdktn`), whichever the program uses. Their names and types are alike. Only this file imports
 * them, and it exports everything that Covey's constructs, hand-written and generated, need.
 */
/* eslint-disable @typescript-eslint/ban-ts-comment -- in a user's project either line may fail, and where both packages are installed none does */
/** @ts-ignore */
import type * as Cdktf from "cdktf";
/** @ts-ignore */
import type * as Cdktn from "cdktn";
/* eslint-enable @typescript-eslint/ban-ts-comment */
import { loadEngine } from "./engine-choice";

/** The types of a package that is not installed are `any`. */
type Installed<First, Second> = [0] extends [1 & First] ? Second : First;
type Engine = Installed<typeof Cdktn, typeof Cdktf>;

const engine = loadEngine() as Engine;

export { Construct } from "constructs";
export type { IConstruct } from "constructs";

export const Annotations: Engine["Annotations"] = engine.Annotations;
export const Aspects: Engine["Aspects"] = engine.Aspects;
export const ComplexList: Engine["ComplexList"] = engine.ComplexList;
export type ComplexList = InstanceType<Engine["ComplexList"]>;
export const ComplexMap: Engine["ComplexMap"] = engine.ComplexMap;
export type ComplexMap = InstanceType<Engine["ComplexMap"]>;
export const ComplexObject: Engine["ComplexObject"] = engine.ComplexObject;
export type ComplexObject = InstanceType<Engine["ComplexObject"]>;
export const Fn: Engine["Fn"] = engine.Fn;
export const ImportableResource: Engine["ImportableResource"] = engine.ImportableResource;
export type ImportableResource = InstanceType<Engine["ImportableResource"]>;
export const Lazy: Engine["Lazy"] = engine.Lazy;
export const Op: Engine["Op"] = engine.Op;
export const TerraformBackend: Engine["TerraformBackend"] = engine.TerraformBackend;
export const TerraformDataSource: Engine["TerraformDataSource"] = engine.TerraformDataSource;
export const TerraformElement: Engine["TerraformElement"] = engine.TerraformElement;
export const TerraformLocal: Engine["TerraformLocal"] = engine.TerraformLocal;
export const TerraformOutput: Engine["TerraformOutput"] = engine.TerraformOutput;
export const TerraformProvider: Engine["TerraformProvider"] = engine.TerraformProvider;
export type TerraformProvider = InstanceType<Engine["TerraformProvider"]>;
export const TerraformResource: Engine["TerraformResource"] = engine.TerraformResource;
export type TerraformResource = InstanceType<Engine["TerraformResource"]>;
export const TerraformStack: Engine["TerraformStack"] = engine.TerraformStack;
export type TerraformStack = InstanceType<Engine["TerraformStack"]>;
export const TerraformVariable: Engine["TerraformVariable"] = engine.TerraformVariable;
export const Token: Engine["Token"] = engine.Token;
export const Tokenization: Engine["Tokenization"] = engine.Tokenization;
export type IInterpolatingParent = Installed<
  Cdktn.IInterpolatingParent,
  Cdktf.IInterpolatingParent
>;
/**
 * An interface instead of an alias, so that generated declarations refer to this file and not to
 * one of the two packages.
 */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface IResolvable extends Installed<Cdktn.IResolvable, Cdktf.IResolvable> {}
export type IStackSynthesizer = Installed<Cdktn.IStackSynthesizer, Cdktf.IStackSynthesizer>;
export type TerraformMetaArguments = Installed<
  Cdktn.TerraformMetaArguments,
  Cdktf.TerraformMetaArguments
>;

export const booleanToHclTerraform: Engine["booleanToHclTerraform"] = engine.booleanToHclTerraform;
export const booleanToTerraform: Engine["booleanToTerraform"] = engine.booleanToTerraform;
export const canInspect: Engine["canInspect"] = engine.canInspect;
export const hashMapper: Engine["hashMapper"] = engine.hashMapper;
export const hashMapperHcl: Engine["hashMapperHcl"] = engine.hashMapperHcl;
export const isComplexElement: Engine["isComplexElement"] = engine.isComplexElement;
export const listMapper: Engine["listMapper"] = engine.listMapper;
export const listMapperHcl: Engine["listMapperHcl"] = engine.listMapperHcl;
export const numberToHclTerraform: Engine["numberToHclTerraform"] = engine.numberToHclTerraform;
export const numberToTerraform: Engine["numberToTerraform"] = engine.numberToTerraform;
export const stringToHclTerraform: Engine["stringToHclTerraform"] = engine.stringToHclTerraform;
export const stringToTerraform: Engine["stringToTerraform"] = engine.stringToTerraform;
