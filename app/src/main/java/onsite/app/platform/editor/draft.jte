@import onsite.app.platform.web.Icons
<p class="notice warn" id="unsaved" role="status" hidden></p>
<div class="undo-line" id="conflict" role="group" aria-labelledby="conflict-words" hidden>
  <span id="conflict-words">This code was also changed in another tab or browser. Which version do you want? You can restore the other one later.</span>
  <button type="button" class="small" id="keep-mine">Keep this one</button>
  <button type="button" class="small" id="take-other">Use the other one</button>
</div>
<dialog id="versions" class="versions" aria-labelledby="versions-title">
  <header>
    <h2 id="versions-title">Earlier versions</h2>
    <form method="dialog"><button class="plain square" aria-label="Close" title="Close (Esc)">${Icons.of("x")}</button></form>
  </header>
  <p class="hint-line" id="versions-words" role="status"></p>
  <div class="cases" id="versions-list"></div>
</dialog>
