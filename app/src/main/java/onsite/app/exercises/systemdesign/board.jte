@import onsite.systemdesign.drawing.PaletteComponent
@param onsite.app.exercises.systemdesign.DiagramEditorView board
@param String address
@param onsite.app.platform.web.PageDraft draft
<div id="canvas" data-edits="${address}/board" data-updates="needs understanding review board-mistakes board-remarks">
  <div class="palette without-script">
    <form method="post" action="${address}/part" class="inline">
      <label>New part
        <select name="part">
          @for(PaletteComponent part : PaletteComponent.values())
          <option value="${part.id()}" selected="${part == PaletteComponent.SERVICE}">${part.label()}</option>
          @endfor
        </select>
      </label>
      <label>Called by
        <select name="caller">
          @for(var part : board.shapes())
          <option value="${part.name()}" selected="${part.name().equals(board.caller())}">${part.label()}</option>
          @endfor
          <option value="">nothing</option>
        </select>
      </label>
      <label>For which requests
        <select name="for">
          <option value="">all</option>
          @for(String kind : board.kinds())
          <option value="${kind}">${kind}</option>
          @endfor
        </select>
      </label>
      <button>Add</button>
    </form>
    <form method="post" action="${address}/undo">
      <button>Undo</button>
    </form>
  </div>
  @template.platform.drawing.whiteboard(view = board.whiteboard(address), mistakes = board.mistakes(), remarks = board.remarks(), draft = draft)
</div>
