@import onsite.app.exercises.codereview.CodeReviewView
@import onsite.codebase.review.ProgramUnderReview
@import onsite.exercise.text.HumanFormat
@import onsite.app.platform.web.Icons
@param CodeReviewView view
@param boolean repairing
!{var review = view.review();}
!{var outcome = review.outcome().orElseThrow();}
!{String address = view.address();}
!{boolean repairable = review.program().flaw() != ProgramUnderReview.Flaw.NONE && !review.isRepaired();}
@if(review.isRepaired() && !review.isProvenByFix())
<h2 class="verdict v-ac">${Icons.of("check")}Repaired</h2>
<p>You changed ${HumanFormat.count(review.changedLines(), "line", "lines")}, and the judge accepts it.</p>
@template.platform.web.diff(diff = review.change(), label = "Your repair", caption = "The lines that you changed")
@elseif(repairing && review.failedRepair().isPresent())
!{var repair = review.failedRepair().get();}
<h2 class="verdict v-wa">${Icons.of("x")}${repair.verdict()}</h2>
<p>${HumanFormat.capitalize(repair.run().message())}</p>
@if(!repair.run().input().isEmpty())<pre class="value">${repair.run().input()}</pre>@endif
@else
<h2 class="verdict ${outcome.isGood() ? "v-ac" : "v-wa"}">${Icons.of(outcome.isGood() ? "check" : "x")}${outcome.headline()}</h2>
<p>${review.truth()}</p>
@if(review.isProvenByFix())@template.platform.web.diff(diff = review.change(), label = "Your fix", caption = "The lines that you changed")@endif
@template.exercises.codereview.shown(review = review)
@if(view.order().isPresent())
<div class="evidence">@template.exercises.concurrency.order(table = view.order().get(), language = review.program().language().id())</div>
@elseif(!review.shown().message().isEmpty())
<p>${review.shown().message()}</p>
@endif
@endif
<div class="row">
  @if(repairing)
  <form method="post" action="${address}/repair" id="repair">
    <input type="hidden" name="number" value="${view.round().number()}">
    <button class="primary" data-wait="Running all tests…">Run all tests</button>
  </form>
  @elseif(repairable)
  <a class="button primary" href="${address}?open=repair" autofocus="${view.order().isEmpty()}">Repair it</a>
  @endif
  <form method="post" action="${address}/next">
    <button name="number" value="${view.round().number()}" class="${repairable ? null : "primary"}" autofocus="${!repairable}">${view.isLast() ? "See how it went" : "Next program"}</button>
  </form>
</div>
