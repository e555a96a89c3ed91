# Lets a role log in with its former passwords too, while its clients change to a new one.
#
# PostgreSQL knows one password for each role. So the members of a group are checked by PAM, which runs
# this file. Roles that cannot log in hold the hashes, because only superusers can read those.

import base64
import glob
import hashlib
import hmac
import os
import subprocess
import sys
import unicodedata

GROUP = "covey:changes-password"
# PAM cuts a password off near 512 bytes.
BYTES_CHECKED = 500

ACCEPT = """
do $$
declare
  login regrole := quote_ident({role});
  prefix text := format('covey:password:%s:', login::oid);
  hashes text[] := array[{hashes}]::text[];
  holder name;
begin
  perform pg_advisory_xact_lock(hashtext('covey: declare a database'));
  for holder in select rolname from pg_roles where starts_with(rolname, prefix) loop
    begin
      execute format('drop role %I', holder);
    exception when dependent_objects_still_exist then
      execute format('alter role %I password null', holder);
    end;
  end loop;
  for number in 1 .. cardinality(hashes) loop
    execute format('create role %I password %L', prefix || gen_random_uuid(), hashes[number]);
  end loop;
  if hashes <> '{{}}' and not exists (select from pg_roles where rolname = '{group}') then
    create role "{group}";
  end if;
  if hashes <> '{{}}' then
    execute format('grant "{group}" to %s', login);
  elsif exists (select from pg_auth_members where member = login and pg_get_userbyid(roleid) = '{group}') then
    execute format('revoke "{group}" from %s', login);
  end if;
end $$;
"""
# The role's own hash counts too. The change may end during a login, and the group includes its members' members.
HASHES = """
select holder.rolpassword from pg_authid holder, pg_authid login
where login.rolname = :'login' and starts_with(holder.rolpassword, 'SCRAM')
  and coalesce(login.rolvaliduntil > now(), true)
  and (holder.oid = login.oid or starts_with(holder.rolname, format('covey:password:%s:', login.oid)))
"""
# A login that has begun before the role joined the group must still find the former password.
LET_LOGINS_END = "select pg_sleep(2);"


def values_of(secret):
    # The former values, the oldest first, and then the present one.
    path = "/run/secrets/" + secret
    values = []
    for one in [*sorted(glob.glob(path + ".former-*")), path]:
        with open(one, encoding="utf-8", newline="") as file:
            values.append(file.read())
    return values


def hash_of(password, salt, rounds=4096):
    # The form in which PostgreSQL stores a password for SCRAM (RFC 5803).
    salted = hashlib.pbkdf2_hmac("sha256", password, salt, rounds)
    stored = hashlib.sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    parts = [base64.b64encode(one).decode() for one in (salt, stored, hmac.digest(salted, b"Server Key", "sha256"))]
    return "SCRAM-SHA-256${}:{}${}:{}".format(rounds, *parts)


def matches(password, known):
    rounds, salt = known.split("$")[1].split(":")
    # PostgreSQL normalizes a password before it makes its own hash.
    forms = {password[:BYTES_CHECKED], unicodedata.normalize("NFKC", password.decode(errors="replace")).encode()}
    return any(hmac.compare_digest(hash_of(one, base64.b64decode(salt), int(rounds)), known) for one in forms)


def accepting(role, passwords):
    # The statement after which the role logs in with each of these. With one, PostgreSQL itself checks it.
    hashes = [f"'{hash_of(one.encode()[:BYTES_CHECKED], os.urandom(16))}'" for one in passwords if len(passwords) > 1]
    return ACCEPT.format(role=f"'{role}'", hashes=", ".join(hashes), group=GROUP)


def rules_for(programs):
    # The lines for pg_hba.conf. A server that was built without PAM would not start with them.
    libraries = subprocess.run(["ldd", programs + "/postgres"], capture_output=True, check=False).stdout
    has_pam = b"libpam.so" in libraries and glob.glob("/lib/*/security/pam_exec.so")
    return [f"host all +{GROUP} all pam pamservice=covey"] if has_pam else []


def may_log_in(role, password):
    # PAM passes no variables on, so the lock file tells the server's port.
    with open("postmaster.pid", encoding="utf-8") as file:
        process, _, _, port, sockets, *_ = file.read().splitlines()
    psql = os.path.join(os.path.dirname(os.readlink(f"/proc/{process}/exe")), "psql")
    target = f"host={sockets} port={port} user=postgres dbname=postgres"
    known = subprocess.check_output(
        [psql, "-qAtXw", "-v", "login=" + role, target], input=HASHES, text=True, timeout=60
    )
    return any(matches(password, one) for one in known.split())


if __name__ == "__main__":
    if sys.argv[1] == "accept":
        values = values_of("password")
        print(accepting(sys.argv[2], values), LET_LOGINS_END if len(values) > 1 else "")
    elif not may_log_in(os.environ["PAM_USER"], sys.stdin.buffer.read().rstrip(b"\0")):
        sys.exit(1)
