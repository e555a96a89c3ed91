/** Redmine from Debian and Gitea from conda-forge, as their packagers ship them. */
import { join } from "node:path";
import { condaPrefix, ensureSystemImage } from "../../../scripts/images/system-image";

const quiet = (): void => undefined;
const describedIn = [__filename];

export function ensureRedmineImage(): Promise<string> {
  const image = {
    name: "covey-redmine:1",
    describedIn,
    users: [],
    debianPackages: ["dbconfig-no-thanks", "redmine-pgsql", "redmine", "puma"],
    files: { [join(__dirname, "redmine/database.yml")]: "/etc/redmine/default/database.yml" },
    instructions: [
      "WORKDIR /usr/share/redmine",
      `RUN echo 'gem "puma"' > Gemfile.local && bundle install --local`,
      "ENV RAILS_ENV=production RAILS_LOG_TO_STDOUT=1 SCHEMA=/dev/null",
      "USER www-data",
      "VOLUME /var/lib/redmine/default/files",
      "EXPOSE 3000",
      'CMD ["bundle", "exec", "puma", "--port=3000"]',
    ],
  };
  return ensureSystemImage(image, quiet);
}

export function ensureGiteaImage(): Promise<string> {
  const image = {
    name: "covey-gitea:1",
    describedIn,
    users: [{ name: "git", id: 1000, home: "/data" }],
    condaPackages: ["gitea=1.25"],
    files: { [join(__dirname, "gitea/app.ini")]: "/etc/gitea/app.ini" },
    instructions: [
      "RUN install -d -o git -g git /data && chown -R git /etc/gitea",
      `ENV PATH=${condaPrefix}/bin:$PATH GITEA_WORK_DIR=/data USER=git`,
      "USER git",
      "VOLUME /data",
      "EXPOSE 3000",
      'CMD ["gitea", "web", "--config", "/etc/gitea/app.ini"]',
    ],
  };
  return ensureSystemImage(image, quiet);
}
