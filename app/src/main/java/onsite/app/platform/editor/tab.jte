@param String id
@param String label
@param boolean first = false
@param String row = "tab"
@param String controls = null
@param boolean hidden = false
<button type="button" role="tab" id="${row}-${id}" aria-selected="${String.valueOf(first)}"
    tabindex="${first ? null : "-1"}" aria-controls="${controls == null ? "panel-" + id : controls}"
    hidden="${hidden}">${label}</button>
