# shellcheck shell=bash
_covey() {
  local typed=${COMP_LINE:0:COMP_POINT} words name
  # Not COMP_WORDS, in which bash has split each URL at its colons.
  read -ra words <<<"$typed"
  [[ $typed != *' ' ]] || words+=('')
  COMPREPLY=()
  while IFS=$'\t' read -r name _; do
    # Of --option=value, bash replaces only the value.
    COMPREPLY+=("${name#*=}")
    # eval expands an alias or a ~ in the command's name. The other words stay text.
  done < <(eval "$1" 'complete-words -- "${words[@]:1}"' 2>/dev/null)
}
complete -o default -F _covey covey
