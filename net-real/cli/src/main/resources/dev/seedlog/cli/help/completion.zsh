#compdef seedlog
# Completion of seedlog for zsh, written by 'seedlog completion zsh'.

# TABLE

_seedlog() {
    local command=seedlog previous=${words[CURRENT - 1]} word has_files is_value
    local -a subcommands choices values
    if [[ $PREFIX == --*=* ]]; then
        previous=${PREFIX%%=*}
        compset -P 1 '*='
    fi
    for word in "${(@)words[2,CURRENT - 1]}"; do
        if _seedlog_look_up "$command $word" ''; then command+=" $word"; fi
    done
    _seedlog_look_up "$command" "$previous"
    if [[ -z $is_value && ($PREFIX == -* || -z $has_files$values$subcommands) ]]; then
        _describe option choices
    elif [[ -n $has_files ]]; then
        _files
    elif [[ -z $is_value && -n $subcommands ]]; then
        _describe command subcommands
    elif [[ ${values[1]} == *= ]]; then
        compadd -Q -S '' -a values
    else
        compadd -a values
    fi
}

# A file in fpath is called as the function itself; a sourced one registers it.
if [[ ${funcstack[1]} == _seedlog ]]; then
    _seedlog "$@"
else
    compdef _seedlog seedlog
fi
