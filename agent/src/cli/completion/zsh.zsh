#compdef covey
_covey() {
  local -a found
  found=(${(f)"$(${~words[1]} complete-words -- "${(@Q)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)"})
  found=(${found/$'\t'/:})
  _describe covey found || _files
}
if [[ $funcstack[1] == _covey ]]; then
  _covey
else
  (( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i }
  compdef _covey covey
fi
