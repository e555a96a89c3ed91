import { join } from "node:path";
import { ensureSystemImage, slimDebian, type SystemImage } from "./system-image";

const sources = join(__dirname, "wordpress");

const image: SystemImage = {
  name: "covey-wordpress:1",
  describedIn: [__filename],
  base: slimDebian,
  users: [],
  debianPackages: ["wordpress", "wordpress-theme-twentytwentyfive", "libapache2-mod-php"],
  files: {
    [join(sources, "config-default.php")]: "/etc/wordpress/config-default.php",
    [join(sources, "site.conf")]: "/etc/apache2/sites-available/000-default.conf",
  },
  instructions: [
    "RUN ln -sf /dev/stderr /var/log/apache2/error.log",
    "STOPSIGNAL SIGWINCH",
    "EXPOSE 80",
    'CMD ["sh", "-c", ". /etc/apache2/envvars && exec apache2 -D FOREGROUND"]',
  ],
};

/**
 * Debian's unchanged WordPress, which reads the variables of Docker Hub's `wordpress`. A POST to
 * `/wp-admin/install.php?step=2` founds the site.
 */
export function ensureWordPressImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}
