@import onsite.app.exercises.systemdesign.DiagramEditorView
@import onsite.app.platform.web.Icons
@import onsite.systemdesign.MetricFormat
@param DiagramEditorView board
@param String address
!{var shape = board.selected().get();}
<section class="editing" id="editing" tabindex="-1" aria-label="${MetricFormat.label(shape.name())}">
  <form method="post" action="${address}/edit" class="inline" data-parts="canvas needs text-form" data-focus="editing">
    <input type="hidden" name="at" value="${shape.name()}">
    <label>Name <input type="text" name="name" value="${shape.name()}" autocomplete="off"></label>
    @if(!board.machines().isEmpty())<label>Machines <input type="text" name="machines" inputmode="numeric" pattern="[1-9][0-9]*" title="A whole number, 1 or more" required value="${board.machines()}"></label>@endif
    <button>Change</button>
    <p class="hint-line">${board.about()}</p>
  </form>
  <div class="inline" id="calls">
    @if(!board.others().isEmpty())<span class="hint-line">Calls</span>@endif
    @for(String other : board.others())
    <form method="post" action="${address}/edit" data-parts="canvas needs text-form" data-focus="editing">
      <input type="hidden" name="at" value="${shape.name()}">
      <input type="hidden" name="what" value="connect">
      <input type="hidden" name="to" value="${other}">
      <button class="small" aria-pressed="${String.valueOf(board.calls(other))}">${Icons.of(board.calls(other) ? "check" : "arrow-right")}${MetricFormat.label(other)}</button>
    </form>
    @endfor
    <form method="post" action="${address}/edit" data-parts="canvas needs text-form">
      <input type="hidden" name="at" value="${shape.name()}">
      <input type="hidden" name="what" value="remove">
      <button class="plain small">${Icons.of("x")}Remove ${MetricFormat.label(shape.name())}</button>
    </form>
  </div>
</section>
