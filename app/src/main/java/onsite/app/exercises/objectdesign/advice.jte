@import onsite.app.exercises.objectdesign.ObjectDesignView
@import onsite.exercise.Language
@param ObjectDesignView view
<div id="advice" class="blocks" data-fresh>
@if(view.stage().number() > 1)
<h2>${view.changed().isEmpty() ? "Your interface stays the same" : view.changed() + (view.changed().contains(" and ") ? " have changed" : " has changed")}</h2>
<p>Which of your ${view.nouns()} should know about this?</p>
@template.exercises.objectdesign.classes(diagram = view.classes(), id = "start")
@else
<h2>How to begin</h2>
<div class="prose"><ol>
  @if(view.request().exercise().refactoring().isPresent())
  <li>Read the code. If a rule isn't clear, <a href="#interview">ask the interviewer</a>.</li>
  <li>Change one thing at a time, such as moving some lines into a ${view.noun()} of their own.</li>
  <li>Submit to check that the code still behaves the same.</li>
  @else
  <li><a href="#interview">Ask the interviewer</a> what the requirements leave open.</li>
  <li>Decide which ${view.noun()} knows what. Give each job a ${view.noun()}${view.stage().language() == Language.JAVA ? ", and each class a file" : ""}.</li>
  <li>Submit as soon as you think the first example works.</li>
  @endif
</ol></div>
@endif
</div>
