import type { MemberAnswer, MemberQuestion } from "../../model/task/stop";
import type { DataSource, VolumeAnswer, VolumeOrder } from "../../model/volume/order";
import { jsonCall, type PeerService } from "./peer-service";

/** Orders for volumes, questions to their members, and the volumes' data. */
export const volumeService: PeerService<
  { Order: [VolumeOrder, VolumeAnswer]; Ask: [MemberQuestion, MemberAnswer] },
  { Read: DataSource }
> = {
  name: "covey.volumes.v1.Volumes",
  calls: { Order: jsonCall, Ask: { ...jsonCall, workMs: ({ timeoutMs }) => timeoutMs } },
  streams: { Read: "source" },
};
