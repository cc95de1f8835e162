@import onsite.app.exercises.coding.ProblemView
@import onsite.app.platform.html.Icons
@param ProblemView view
<form class="stack" id="input-form">
  <label for="input">Write your input like the examples, or paste it from another site. You can enter several.</label>
  @if(!view.inputHelp().isEmpty())<p class="hint-line">${view.inputHelp()}</p>@endif
  !{var firstInput = view.samples().isEmpty() ? "" : view.samples().getFirst().input();}
  <textarea class="code" id="input" rows="4" spellcheck="false" autocomplete="off" autocapitalize="off"
      aria-describedby="input-trouble">${firstInput}</textarea>
  <p class="complaint" id="input-trouble" role="alert" hidden></p>
  <div class="row">
    <button data-starts>${Icons.of("play")}Run this input</button>
    <button type="button" data-step="input">${Icons.of("arrow-right")}Step through</button>
    @for(var sample : view.samples())<button type="button" class="small plain" data-take="${sample.id()}">Example ${sample.number()}</button>@endfor
  </div>
</form>
