/** A refusal in Marathon's form. `more` has the keys beside `message`. */
export class MarathonRefusal extends Error {
  override readonly name = "MarathonRefusal";

  constructor(
    readonly status: number,
    message: string,
    readonly more: object = {},
  ) {
    super(message);
  }
}
