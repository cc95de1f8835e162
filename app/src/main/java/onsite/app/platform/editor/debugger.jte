<%-- The debugger's controls. debugger.js shows them in the place of the editor's buttons. --%>
@import onsite.app.platform.html.Icons
@import onsite.exercise.Language
@import onsite.runner.language.LanguageRegistry
<div class="actions" id="step-bar" role="group" aria-label="Steps" data-languages="@for(var each : Language.PROGRAMMING)@if(LanguageRegistry.of(each).hasRecorder())${each.id()} @endif@endfor" hidden>
  <button type="button" class="square" data-move="back" aria-label="Step back" title="Step back (←)">${Icons.of("arrow-left")}</button>
  <button type="button" class="square primary" data-move="forward" aria-label="Step forward" title="Step forward (→)">${Icons.of("arrow-right")}</button>
  <button type="button" data-move="over" aria-label="Step over" title="Step over the calls on this line (Shift+→)">Over</button>
  <button type="button" data-move="out" aria-label="Step out" title="Go to where this call returns (Shift+↑)">Out</button>
  <input type="range" id="step-slider" min="0" aria-label="Step">
  <span id="step-count"></span>
  <button type="button" id="step-edit">Edit my code</button>
</div>
