# shellcheck shell=sh
# Prints the clause of SQL that lets a user in with the secret 'password', or with one of its former
# values. It has only their hashes.
logins() {
  word="IDENTIFIED VIA"
  for file in /run/secrets/password /run/secrets/password.former-*; do
    [ -e "$file" ] || continue
    if [ ! -s "$file" ]; then
      echo "covey: the password is empty. Give one, or leave it out for a generated one" >&2
      return 1
    fi
    hash=$(sha1sum <"$file" | in_capitals | basenc --base16 --decode | sha1sum | in_capitals)
    printf "%s mysql_native_password USING '*%s'" "$word" "$hash"
    word=" OR"
  done
}

in_capitals() { cut -c 1-40 | tr a-f A-F; }
