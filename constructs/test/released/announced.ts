/**
 * The attributes, as `TYPE.ID.ATTRIBUTE`, in which today's constructs differ from a release on
 * purpose. The changelog says for each whether it restarts containers.
 */
export const announced: Readonly<Record<"0.1.0" | "0.2.0", readonly RegExp[]>> = {
  "0.1.0": [],
  "0.2.0": [
    // RabbitMQ: the members' program.
    /^covey_service\.shop_service-(own-)?bus_.*\.command$/,
  ],
};
