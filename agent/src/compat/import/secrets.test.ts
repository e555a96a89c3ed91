import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { type Expression, nameOf, type Value } from "../../contract/text/typescript";
import { maskedCommand } from "./masked-command";
import { Program } from "./program";
import { isSecret, passwordsIn, passwordsInWords } from "./secrets";

const runs = { seed: 65, numRuns: someOf(1000) };
const lines = (text: string): string[] => text.trim().split(/\n\s*/);
const pairs = (text: string): string[][] => text.split(/\s+/).map((one) => one.split("="));
const found = (text: string, known?: string[]): string[] =>
  passwordsIn(text, known).map(({ start, end }) => text.slice(start, end));

it.each(
  pairs(`DBPASS=a PASSWORD_ADMIN=a NEO4J_AUTH=neo4j/a BASIC_AUTH=bob:a REDISCLI_AUTH=a MYSQL_PWD=a
  PAPERLESS_DBPASS=a LDAP_ROOTPW=a GRAYLOG_ROOT_PASSWORD_SHA2=a APP_KEYS=a,b VPN_IPSEC_PSK=a FLASK_PASS=a
  SECRET_JWT=a TOKEN_GITHUB=ghp_12345678 smtpPass=a PROXY_PASS=a SERVICE_PASSWORD_POSTGRES=123456`),
)("%s=%s is a password", (name, value) => expect(isSecret(name, value)).toBe(true));

it.each(
  pairs(`PASSENGER_APP_ENV=production1 BYPASS=a CACHE_BYPASS=a COMPASS=a AUTH_ENABLED=true PWD=/app
  NEO4J_AUTH=none OLDPWD=/app SMTP_AUTH=login PG_AUTH=scram-sha-256 PROXY_PASS=http://web GIT_ASKPASS=echo
  PASSWORD_MIN_LENGTH=12 PASSWORD_HASH_ALGO=argon2 SECRET_NAME=db PASSWORD_FILE=pw KEYCLOAK_USER=admin123
  TOKEN_EXPIRY=86400000ms HOST_AUTH=auth:9000 PASSWORDLESS=email`),
)("%s=%s is none", (name, value) => expect(isSecret(name, value)).toBe(false));

/** § stands for the password. */
const commands = lines(`
  mysql -h mongo -uroot -p§ shop
  /usr/bin/mariadb-admin ping -p§
  timeout 5 redis-cli -p 6379 -a § ping
  redis-server --requirepass § --masterauth §
  mongosh -u root -p § --quiet
  /opt/mssql-tools/bin/sqlcmd -U sa -P §
  sshpass -p § ssh -p22 host
  curl -fsu elastic:§ http://localhost:9200
  ldapsearch -x -w §
  influx -password §
  serve --db.password=§ --api-key §`);
const forms = [
  ...commands,
  "mysql \\\n  -p§",
  "db:\n  password: §\n  host: db",
  ...lines(`
  sh -c "mkdir -pv /a && mysql -p'§'"; cp -pr a b
  test "$(redis-cli -a § ping)" = PONG
  curl -u "bob:§" -H 'X-Api-Key: §' web
  bob:§@tcp(db:3306)/shop
  mysql://bob:§@tcp(db)/shop
  smtp://bob@a.org:§@mail:587
  Server=db;Uid=sa;Pwd=§;Encrypt=no
  DBPASS="§" run
  {"user":"bob","password":"§"}
  gitlab_rails['smtp_password'] = "§"
  CREATE USER bob IDENTIFIED BY '§';
  jdbc:oracle:thin:bob/§@db
  mc alias set s3 http://minio:9000 admin §; mc mb -p s3/a`),
];
const password = fc.stringMatching(/^[g-z][A-Z][\w!%+.*#-]{4,20}$/);

it.each(forms)("finds exactly the password in %j", async (form) => {
  for (const one of await fc.sample(password, { ...runs, numRuns: 30 }))
    expect(found(form.replaceAll("§", one))).toEqual(form.match(/§/g)?.fill(one));
});

it.each(commands)("finds a password with a shell's signs in the words of %s", (form) => {
  const words = form.split(" ").map((word) => word.replace("§", "a b&c;d"));
  const all = passwordsInWords(words).flatMap((spans, index) =>
    spans.map(({ start, end }) => words[index]?.slice(start, end)),
  );
  expect(all).toEqual(form.match(/§/g)?.fill("a b&c;d"));
});

it("finds each hash in a list of users", () => {
  const hash = `$apr1$salt$${"a".repeat(22)}`;
  expect(found(`ann:${hash},bob:${hash}`)).toEqual([hash, hash]);
});

it.each(
  lines(`
  mkdir -p /var/lib/mysql -pv
  ssh mysql -p22
  gosu mysql mkdir -pv a
  wait-for -h mongo -p 27017
  mysql -p shop -P3306; tar -pxf a
  mysql -p$VAR -p"$VAR" -p\${VAR} -p$(cat /a)
  redis-cli -a "$VAR" ping | grep -a PONG
  curl -u bob:$VAR web
  psql --no-password shop -p5432
  PWD=/app sort --key=2
  serve --password-file pw --auth none --token-ttl 3600
  DB_PASSWORD: it does not fit`),
)("finds none in %s", (text) => expect(found(text)).toEqual([]));

class Resolving extends Program {
  private readonly values = new Map<string, string | undefined>();

  override secret(wanted: string, source: string, value?: string): Expression {
    const secret = super.secret(wanted, source, value);
    this.values.set(nameOf(secret), value);
    return secret;
  }

  textOf(value: Value): string {
    if (typeof value === "string") return value;
    const { form } = value as Expression;
    const parts = form.kind === "template" ? form.parts : [value as Expression];
    return parts
      .map((one) => (typeof one === "string" ? one : this.values.get(nameOf(one))))
      .join("");
  }
}

it("gives the container the same words as before", async () => {
  const piece = fc.oneof(
    fc.constantFrom(...forms),
    fc.constantFrom("mysql", "-p", "--token", "§", ...Array.from(" \n\"'\\$;=😀")),
  );
  const command = fc.array(fc.string({ unit: piece, maxLength: 4 }));
  await fc.assert(
    fc.property(command, password, (given, one) => {
      const words = given.map((word) => word.replaceAll("§", one));
      const program = new Resolving("add");
      const masked = maskedCommand({ program, owner: "a", key: "command" }, words);
      expect(masked.map((word) => program.textOf(word))).toEqual(words);
    }),
    runs,
  );
});

it("finds known passwords as a plain search does", async () => {
  const similar = fc.stringMatching(/^A{7}[AB]{1,4}$/);
  await fc.assert(
    fc.property(fc.array(similar, { minLength: 1 }), fc.array(similar), (known, pieces) => {
      const search = new RegExp(known.toSorted((a, b) => b.length - a.length).join("|"), "g");
      expect(found(pieces.join(""), known)).toEqual(pieces.join("").match(search) ?? []);
    }),
    runs,
  );
});

/** Quadratic work on these inputs takes minutes. */
function expectQuick(work: () => void): void {
  const before = process.cpuUsage();
  work();
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(5);
}

it("takes no longer for a text if it knows many passwords", () => {
  const known: string[] = [];
  expectQuick(() => {
    for (let count = 0; count < 40_000; count++) {
      known.push(`Password-${count}`);
      passwordsIn(`run Password-${count}`, known);
    }
  });
});

it.each('A| |\n|a:|://a:|/a|-|pass_|token=$|token="|\\"|mysql -p|$6$|key1'.split("|"))(
  "reads a long row of %j quickly",
  (piece) => {
    const text = piece.repeat(300_000 / piece.length);
    expectQuick(() => {
      passwordsIn(`${text}-`, [`${text.slice(0, 100_000)}!`]);
      passwordsInWords(["curl", "-u", text]);
      isSecret(text, text);
    });
  },
);
