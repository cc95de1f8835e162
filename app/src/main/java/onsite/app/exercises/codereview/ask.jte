@import onsite.app.exercises.codereview.CodeReviewView
@import onsite.exercise.text.HumanFormat
@param CodeReviewView view
!{String address = view.address(); int number = view.round().number(); var tries = view.review().tries();}
<h2 class="title">Is it done?</h2>
<form method="post" action="${address}/answer" class="answers" id="answer">
  <input type="hidden" name="number" value="${number}">
  <button name="claim" value="merge" data-wait="Checking…">Merge it</button>
  @if(view.problem().isEmpty())
  <a class="button" href="${address}?open=repair" aria-current="${view.opened().equals("repair") ? "true" : null}">It can break</a>
  @else
  <a class="button" href="${address}?open=wrong" aria-current="${view.opened().equals("wrong") ? "true" : null}">It's wrong</a>
  <a class="button" href="${address}?open=slow" aria-current="${view.opened().equals("slow") ? "true" : null}">It's slow</a>
  @endif
</form>
@if(view.problem().isEmpty() && view.opened().equals("repair"))
<form method="post" action="${address}/repair" id="repair" class="stack">
  <input type="hidden" name="number" value="${number}">
  <p>Prove it: fix the code above. If your version passes every test, that's your answer.</p>
  @if(!view.review().failedFix().isEmpty() && view.complaint().isEmpty())<p role="status">${view.review().failedFix()}</p>@endif
  <div class="row">
    <button class="primary" data-wait="Trying thread interleavings…">Test my fix</button>
    <button form="answer" name="claim" value="suspect" data-wait="Trying thread interleavings…">Send it back without a fix</button>
  </div>
</form>
@elseif(view.problem().isPresent() && view.opened().equals("wrong"))
<form method="post" action="${address}/input" class="stack">
  <input type="hidden" name="number" value="${number}">
  <label for="input">Show an input that it gets wrong</label>
  <textarea id="input" name="text" class="code" rows="${Math.min(6, (int) view.input().lines().count() + 1)}" spellcheck="false" autocomplete="off" required autofocus>${view.input()}</textarea>
  @if(!tries.isEmpty() && view.complaint().isEmpty())<p role="status">It gets that one right: <code>${tries.getLast().theirs()}</code></p>@endif
  <div class="row"><button class="primary" data-wait="Running…">Run it</button><button form="answer" name="claim" value="suspect" data-wait="Checking…">Send it back without an input</button></div>
</form>
@elseif(view.problem().isPresent() && view.opened().equals("slow"))
<form method="post" action="${address}/answer" class="stack">
  <input type="hidden" name="number" value="${number}"><input type="hidden" name="claim" value="slow">
  <p id="growth">${view.growthQuestion()}</p>
  <div class="row" role="group" aria-labelledby="growth">
    @for(var growth : CodeReviewView.GROWTHS)
    <button name="growth" value="${growth.notation()}"
        autofocus="${growth.equals(CodeReviewView.GROWTHS.getFirst())}">O(${HumanFormat.growth(growth)})</button>
    @endfor
  </div>
</form>
@endif
