<%-- A run of the lesson's code, which watch.js records and plays. --%>
@import onsite.app.platform.html.Icons
@param onsite.app.study.lessons.WatchedRun run
<form class="watched-run" data-problem="${run.problem().text()}" data-source="${run.source()}">
  <div class="row">
    <label>Watch the Python code run. You can change the input.
      <input type="text" data-part="input" value="${run.input()}" spellcheck="false" autocapitalize="off" autocomplete="off">
    </label>
    <button>Watch it run</button>
  </div>
  <p data-part="notice" role="status"></p>
  <div data-part="run" hidden>
    <div class="row" role="group" aria-label="Steps">
      <button type="button" data-part="play">Play</button>
      <button type="button" class="square" data-part="back" aria-label="Step back">${Icons.of("arrow-left")}</button>
      <button type="button" class="square" data-part="forward" aria-label="Step forward">${Icons.of("arrow-right")}</button>
      <input type="range" data-part="slider" min="0" aria-label="Step">
      <span data-part="count"></span>
    </div>
    <div class="step-view" data-part="step"></div>
  </div>
</form>
