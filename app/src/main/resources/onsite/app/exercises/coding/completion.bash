# shellcheck shell=bash
# Completion for onsite. Generate it again after an update: ./onsite completion --help

# Sets offers to what may follow a command or an option, or to a command's options if the key ends with "-".
# Fails for anything else.
_onsite_offers() {
    # shellcheck disable=SC2034
    local -a problems=(PROBLEMS)
    case $1 in
        # CASES
        *) return 1 ;;
    esac
}

_onsite() {
    local -a offers=()
    local command=onsite option='' current=${COMP_WORDS[COMP_CWORD]} word i
    for ((i = 1; i < COMP_CWORD; i++)); do
        word=${COMP_WORDS[i]}
        if [[ $word == = ]]; then # bash splits --lang=go into three words
            continue
        elif [[ -n $option ]] || ! _onsite_offers "$command $word"; then
            option=
        elif [[ $word == -?* ]]; then
            option=" $word"
        elif [[ $word != - ]]; then
            command+=" $word"
        fi
    done
    [[ $current != = ]] || current=
    [[ -n $option || $current != -* ]] || option=' -'
    _onsite_offers "$command$option"
    COMPREPLY=()
    for word in "${offers[@]}"; do
        printf -v word %q "$word"
        [[ $word != "$current"* ]] || COMPREPLY+=("$word")
    done
}

complete -o default -F _onsite onsite ./onsite
