# Completion of seedlog for bash, written by 'seedlog completion bash'.

# TABLE

_seedlog() {
    local command=seedlog current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD - 1]} word has_files is_value
    local -a subcommands choices values
    # bash makes a word of the equals sign in --option=value.
    if [[ $current == = ]]; then
        current=''
    elif [[ $previous == = ]]; then
        previous=${COMP_WORDS[COMP_CWORD - 2]}
    fi
    for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        if _seedlog_look_up "$command $word" ''; then command+=" $word"; fi
    done
    _seedlog_look_up "$command" "$previous"
    if [[ -z $is_value && ($current == -* || -z $has_files${values[*]}${subcommands[*]}) ]]; then
        values=("${choices[@]%%:*}") has_files=''
    elif [[ -z $is_value ]]; then
        values+=("${subcommands[@]%%:*}")
    fi
    COMPREPLY=()
    for word in "${values[@]}"; do
        [[ $word != "$current"* ]] || COMPREPLY+=("$word")
    done
    if [[ -n $has_files ]]; then
        compopt -o default 2>/dev/null
    elif [[ ${COMPREPLY[0]:-} == *= ]]; then
        compopt -o nospace 2>/dev/null
    fi
    return 0
}

complete -F _seedlog seedlog
