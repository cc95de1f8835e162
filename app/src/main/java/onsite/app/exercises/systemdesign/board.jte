@import onsite.app.platform.web.Icons
@import onsite.app.exercises.systemdesign.DiagramEditorView
@import onsite.systemdesign.MetricFormat
@import onsite.systemdesign.PaletteComponent
@param DiagramEditorView board
@param String address
<div id="canvas">
  <div class="palette">
    <form method="post" action="${address}/part" class="inline" data-parts="canvas needs text-form" data-focus="editing">
      <label>New part <select id="part" name="part">@for(PaletteComponent part : PaletteComponent.values())<option value="${part.id()}" selected="${part == PaletteComponent.SERVICE && !board.names().isEmpty()}">${part.label()}</option>@endfor</select></label>
      @if(!board.names().isEmpty())
      <label>Called by <select id="caller" name="caller">@for(String name : board.names())<option value="${name}" selected="${name.equals(board.caller())}">${MetricFormat.label(name)}</option>@endfor<option value="">nothing</option></select></label>
      @if(board.kinds().size() > 1)<label>For which requests <select name="for"><option value="">all</option>@for(String kind : board.kinds())<option value="${kind}">${kind}</option>@endfor</select></label>@endif
      @endif
      <button class="${board.needs().stream().allMatch(need -> need.met()) ? null : "primary"}" id="add-part">Add</button>
    </form>
    <form method="post" action="${address}/undo" data-parts="canvas needs text-form"><button class="square" aria-label="Undo" title="Undo">${Icons.of("undo-2")}</button></form>
  </div>
    @if(board.names().isEmpty() && board.mistakes().isEmpty())
    <div class="drawn">
      <svg class="canvas" viewBox="0 0 154 138" width="154" height="138" aria-hidden="true">
        <rect x="1" y="1" width="152" height="48" rx="8"/>
        <text x="13" y="30">Clients</text>
        <path class="later" d="M77 49V89"/>
        <rect class="later" x="1" y="89" width="152" height="48" rx="8"/>
      </svg>
      <p class="hint-line">Add the first component that a request reaches, then the ones it calls.</p>
    </div>
    @else
    @template.platform.drawing.canvas(canvas = board.canvas(), address = address)
    @endif
  @if(!board.mistakes().isEmpty())<ul class="complaint mistakes" role="status">@for(String mistake : board.mistakes())<li>${mistake}</li>@endfor</ul>@endif
  @if(board.selected().isPresent())@template.exercises.systemdesign.editing(board = board, address = address)@endif
  @if(board.selectedCall().isPresent())@template.exercises.systemdesign.call(board = board, address = address)@endif
  @if(board.names().size() > 1)
  <form method="post" action="${address}/edit" id="connecting" data-parts="canvas needs text-form" data-focus="editing">
    <input type="hidden" name="what" value="link"><input type="hidden" name="at"><input type="hidden" name="to">
    <p class="hint-line">To connect two parts, drag from one to the other, or press <kbd>C</kbd> on the first and <kbd>Enter</kbd> on the second. Click an arrow to set its timeout, retries and fallback.</p>
  </form>
  @endif
</div>
