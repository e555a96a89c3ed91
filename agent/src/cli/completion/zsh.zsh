#compdef covey
_covey() {
  local -a found
  # The first word may be a function that runs a command of covey.
  local program=${${(M)words[1]:#*/covey}:-covey}
  found=(${(f)"$(command ${~program} complete-words -- "${(@Q)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)"})
  found=(${found/$'\t'/:})
  _describe covey found || { compset -P 1 '--*='; _files }
}
if [[ $funcstack[1] == _covey ]]; then
  _covey
else
  (( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i }
  compdef _covey covey
fi
