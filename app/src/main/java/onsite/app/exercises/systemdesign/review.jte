@param onsite.app.exercises.systemdesign.DesignHeardView heard
@param String address
!{var questions = heard.now().review().questions();}
<div id="review">
  <div class="diving">
    <div class="two">
      <div class="stack">
        <h2>Did I get that right?</h2>
        @template.exercises.systemdesign.routes(heard = heard, address = address)
      </div>
      @if(!questions.isEmpty())
      <div class="stack">
        <h2>Still open</h2>
        @for(var question : questions)
        @template.exercises.systemdesign.question(question = question, address = address)
        @endfor
      </div>
      @endif
    </div>
  </div>
  <div class="actions">
    <span class="hint-line">${questions.isEmpty() ? "Corrections are free." : "Corrections are free. The simulator assumes what you leave open."}</span>
    <span class="space"></span>
    @template.exercises.systemdesign.onward(
        action = address + "/confirm",
        label = questions.isEmpty() ? "That's right, run it" : "Run it without answering",
        waiting = "Running your design…",
        primary = questions.isEmpty())
  </div>
</div>
