function __covey_complete
    set -l words (commandline -opc)
    set -l typed (commandline -ct)
    set -l program (string replace -r '^~/' "$HOME/" -- $words[1])
    set -e words[1]
    command $program complete-words -- $words "$typed" 2>/dev/null | string match -r '.+'
    and return
    set -l option (string match -r -- '^--[^=]+=' "$typed")
    set -l path (string replace -r -- '^--[^=]+=' '' "$typed")
    string join \n -- "$option"(__fish_complete_path "$path")
end
complete -c covey -f -a '(__covey_complete)'
