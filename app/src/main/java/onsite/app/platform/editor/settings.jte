@import onsite.app.platform.html.Icons
@param boolean interview = false
@param boolean checks = true
<button type="button" class="plain square" id="show-editor-settings" aria-haspopup="dialog" aria-label="Editor settings" title="Editor settings">${Icons.of("settings")}</button>
<dialog id="editor-settings" aria-labelledby="editor-settings-title">
  <header>
    <h2 id="editor-settings-title">Editor settings</h2>
    <form method="dialog"><button class="plain square" aria-label="Close" title="Close (Esc)">${Icons.of("x")}</button></form>
  </header>
  <div class="stack">
    <div class="field">
      <label for="editor-indent">Indentation</label>
      <select id="editor-indent" data-preference="indent" autofocus>
        <option value="">Default for the language</option>
        <option value="2">2 spaces</option>
        <option value="4">4 spaces</option>
        <option value="tab">Tabs</option>
      </select>
    </div>
    <div class="field">
      <label for="editor-size">Font size</label>
      <select id="editor-size" data-preference="size">@for(int size : new int[] {11, 12, 13, 14, 16, 18, 20, 24})<option>${size}</option>@endfor</select>
    </div>
    <label class="switch"><input type="checkbox" data-preference="vim">Vim keys</label>
    <p class="hint-line" id="vim-missing" hidden>
      Onsite was built without Vim keys. To get them, install npm, run <code>scripts/vim.sh</code> in Onsite's folder, and restart Onsite.
    </p>
    @if(interview)
    <p class="hint-line">Suggestions and live error checking are off in mock interviews.</p>
    @else
    <label class="switch"><input type="checkbox" data-preference="suggestions">Suggest names as I type</label>
    @if(checks)<label class="switch"><input type="checkbox" data-preference="errors">Show compile errors as I type</label>@endif
    @endif
  </div>
</dialog>
