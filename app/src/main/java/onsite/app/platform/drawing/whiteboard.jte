@import java.util.List
@import onsite.app.platform.html.Icons
@import onsite.app.platform.drawing.WhiteboardView
@param WhiteboardView view
@param List<String> mistakes = java.util.List.of()
@param List<String> remarks = java.util.List.of()
@param onsite.app.platform.web.PageDraft draft = null
<div class="whiteboard" id="whiteboard" data-text="${view.text()}" data-version="${WhiteboardView.version(view.text())}"
     data-unreadable="${view.isUnreadable()}">
  <div class="board-bar with-script">
    <div role="group" aria-label="Tools">
      @for(var tool : WhiteboardView.TOOLS)
      <button type="button" class="plain square" data-tool="${tool.id()}" data-shortcut="${tool.keys().charAt(0)}"
              aria-label="${tool.label()}" aria-keyshortcuts="${tool.keys()}" aria-pressed="false"
              title="${tool.label()} (${tool.keys().replace(" ", " or ")})">
        ${Icons.of(tool.icon())}
      </button>
      @endfor
    </div>
    <div role="group" aria-label="Edit and view">
      <button type="button" class="plain square" data-command="undo" aria-label="Undo" title="Undo (Ctrl+Z)">
        ${Icons.of("undo-2")}
      </button>
      <button type="button" class="plain square" data-command="redo" aria-label="Redo" title="Redo (Ctrl+Shift+Z)">
        ${Icons.of("redo-2")}
      </button>
      <button type="button" class="plain square" data-command="remove" aria-label="Delete" title="Delete">
        ${Icons.of("trash-2")}
      </button>
      <button type="button" class="plain square" data-command="tidy" aria-label="Tidy up" title="Tidy up">
        ${Icons.of("wand-sparkles")}
      </button>
      <button type="button" class="plain square" data-command="zoomOut" aria-label="Zoom out" title="Zoom out (−)">
        ${Icons.of("zoom-out")}
      </button>
      <button type="button" class="plain square" data-command="zoomIn" aria-label="Zoom in" title="Zoom in (+)">
        ${Icons.of("zoom-in")}
      </button>
      <button type="button" class="plain square" data-command="fit" aria-label="Zoom to fit" title="Zoom to fit (Shift+1)">
        ${Icons.of("scan")}
      </button>
      <button type="button" class="plain square" data-command="expand" aria-label="Fill the window" title="Fill the window (F)">
        ${Icons.of("maximize-2")}
      </button>
      <button type="button" class="plain square" data-command="open" aria-label="Open a drawing" title="Open a draw.io, Excalidraw or Mermaid drawing">
        ${Icons.of("folder-open")}
      </button>
      <input type="file" id="board-file" aria-label="Drawing to open" hidden>
      <button type="button" class="plain square" data-command="download" aria-label="Export as SVG" title="Export as SVG">
        ${Icons.of("download")}
      </button>
      <button type="button" class="plain square" data-command="help" aria-label="Whiteboard shortcuts" title="Whiteboard shortcuts (?)">
        ${Icons.of("keyboard")}
      </button>
    </div>
  </div>
  @if(draft != null)
  @template.platform.web.draft(draft = draft, of = "drawing", noun = "drawing")
  @endif
  <div id="board" tabindex="0" role="group" aria-label="Whiteboard" aria-describedby="board-hint">
    @template.platform.drawing.canvas-svg(canvas = view.canvas(), marker = "board-arrow", address = view.address())
    <p class="board-empty with-script">Double-click anywhere and type a name, such as Orders API, Postgres or Kafka. Or paste a drawing from draw.io, Excalidraw or Mermaid.</p>
    <div class="board-notices">
      <p class="notice warn" id="board-notice" role="alert" hidden></p>
      <div id="board-mistakes" role="status">
        @for(String mistake : mistakes)
        <p class="notice bad">${mistake}</p>
        @endfor
      </div>
    </div>
  </div>
  <div class="board-panel" tabindex="0" role="group" aria-label="Settings and remarks">
    <section id="editing" tabindex="-1" aria-label="Settings of the selection">
      @template.platform.drawing.inspector(view = view, id = view.canvas().selected())
    </section>
    <div id="board-remarks">
      @for(String remark : remarks)
      <p>${Icons.of("info")} ${remark}</p>
      @endfor
    </div>
    <p class="hint-line with-script" id="board-hint">
      Double-click or press <kbd>N</kbd> to add a part. Its name picks its kind, and <kbd>Tab</kbd> starts the next one.
      Drag from a dot on its edge to connect it. Select a part or an arrow to see its settings.
    </p>
  </div>
  @for(String id : view.ids())
  <template data-inspector="${id}">@template.platform.drawing.inspector(view = view, id = id)</template>
  @endfor
  @template.platform.drawing.shortcuts()
</div>
