# shellcheck shell=bash
_covey() {
  local IFS=' ' typed=${COMP_LINE:0:COMP_POINT} program=covey words=() name
  local word='^ *((\\.|"[^"]*"|'"'[^']*'|[^ \"'\\])+) +(.*)"
  # An alias is read and never run: one for `covey run JOB` would start the job.
  if name=$(alias "$1" 2>/dev/null); then
    eval "name=${name#*=}"
    typed="${name#npx } ${typed#*"$1"}"
  fi
  # Not COMP_WORDS, in which bash has split each URL at its colons.
  while [[ $typed =~ $word ]]; do
    typed=${BASH_REMATCH[3]}
    words+=("${BASH_REMATCH[1]}")
  done
  words+=("$typed")
  [[ ${words[0]} != */covey ]] || program=${words[0]/#\~/$HOME}
  COMPREPLY=()
  while IFS=$'\t' read -r name _; do
    # Of --option=value, bash replaces only the value.
    COMPREPLY+=("${name#*=}")
  done < <(command "$program" complete-words -- "${words[@]:1}" 2>/dev/null)
}
complete -o default -F _covey covey
