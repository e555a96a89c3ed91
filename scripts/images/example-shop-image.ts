import { join } from "node:path";
import { repository } from "../paths";
import { ensureSystemImage, type SystemImage } from "./system-image";

const image: SystemImage = {
  name: "covey-example-shop:1",
  describedIn: [__filename],
  users: [{ name: "shop", id: 1000, home: "/nonexistent" }],
  debianPackages: ["python3-pika", "python3-psycopg2"],
  files: { [join(repository, "examples/data-platform/shop.py")]: "/shop.py" },
  instructions: ["USER shop", "EXPOSE 8000", 'CMD ["python3", "/shop.py"]'],
};

/** The web service of examples/data-platform. */
export function ensureExampleShopImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}
