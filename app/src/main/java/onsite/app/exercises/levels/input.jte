@import onsite.app.platform.html.Icons
@import onsite.catalog.InputNotation
@param onsite.app.platform.editor.EditorRequest<onsite.catalog.LevelTask> view
!{var problem = view.exercise().level(view.stage()).problem();}
<form class="stack" id="input-form">
  <label for="input">Write one call per line, like the examples. Onsite compares your results with ours.</label>
  !{var firstInput = InputNotation.showInput(problem.signature(), problem.examples().getFirst().input());}
  <textarea class="code" id="input" rows="6" spellcheck="false" autocomplete="off" autocapitalize="off"
      aria-describedby="input-trouble">${firstInput}</textarea>
  <p class="complaint" id="input-trouble" role="alert" hidden></p>
  <div class="row"><button data-starts>${Icons.of("play")}Run this input</button></div>
</form>
