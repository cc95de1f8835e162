@import onsite.app.platform.html.Icons
<dialog id="board-keys" aria-labelledby="board-keys-title">
  <header>
    <h2 id="board-keys-title">Whiteboard shortcuts</h2>
    <form method="dialog">
      <button class="plain square" aria-label="Close" title="Close (Esc)">${Icons.of("x")}</button>
    </form>
  </header>
  <table class="dense">
    <tbody>
      <tr>
        <th scope="row"><kbd>N</kbd> or double-click</th>
        <td>Add a part. With a part selected, N adds one that it calls</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Tab</kbd> after a name</th>
        <td>Add the next part, connected to this one</td>
      </tr>
      <tr>
        <th scope="row"><kbd>1</kbd> to <kbd>0</kbd></th>
        <td>Pick a tool. Then click, or press Enter</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Tab</kbd></th>
        <td>Select the next part or arrow</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Enter</kbd> or double-click</th>
        <td>Rename a part, label an arrow, or edit a note</td>
      </tr>
      <tr>
        <th scope="row"><kbd>E</kbd></th>
        <td>Go to the settings. Esc comes back</td>
      </tr>
      <tr>
        <th scope="row"><kbd>C</kbd></th>
        <td>Connect: pick the other part with the arrow keys, and press Enter</td>
      </tr>
      <tr>
        <th scope="row"><kbd>←</kbd> <kbd>↑</kbd> <kbd>→</kbd> <kbd>↓</kbd></th>
        <td>Move the selection, or pan. Hold Shift for larger steps</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Shift</kbd> click, drag a box, or <kbd>S</kbd> on each</th>
        <td>Select several</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Ctrl</kbd> <kbd>A</kbd></th>
        <td>Select everything</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Ctrl</kbd> <kbd>C</kbd>, <kbd>X</kbd>, <kbd>V</kbd> or <kbd>D</kbd></th>
        <td>Copy, cut, paste or duplicate. You can also paste from draw.io, Excalidraw or Mermaid</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Delete</kbd></th>
        <td>Delete the selection</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Ctrl</kbd> <kbd>Z</kbd></th>
        <td>Undo. Add Shift to redo</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Space</kbd> drag, or scroll</th>
        <td>Pan</td>
      </tr>
      <tr>
        <th scope="row"><kbd>+</kbd> <kbd>−</kbd>, <kbd>Ctrl</kbd> scroll, or pinch</th>
        <td>Zoom</td>
      </tr>
      <tr>
        <th scope="row"><kbd>Shift</kbd> <kbd>1</kbd></th>
        <td>Zoom to fit</td>
      </tr>
      <tr>
        <th scope="row"><kbd>F</kbd></th>
        <td>Fill the window</td>
      </tr>
    </tbody>
  </table>
</dialog>
