/** The agent tells the node's name server this about each container with links or aliases. */
export interface ContainerNames {
  /** The names that Docker has for the container and for its network. */
  readonly container: string;
  readonly network: string;
  /** All names are in lower case. */
  readonly aliases: readonly string[];
  readonly links: readonly (readonly [name: string, address: string])[];
}
