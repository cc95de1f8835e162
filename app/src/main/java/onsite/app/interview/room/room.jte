@import onsite.app.interview.room.RoundInProgressView
@param RoundInProgressView view
@if(view.coding().isPresent() && !view.round().paused())
<div class="tabs phone-tabs" role="tablist" aria-label="Parts of the page">
  @template.platform.editor.tab(row = "show", id = "problem", label = "Problem", controls = "problem", first = true)
  @if(!view.isAssessment())@template.platform.editor.tab(row = "show", id = "talk", label = "Interviewer", controls = "talk")@endif
  @template.platform.editor.tab(row = "show", id = "code", label = "Code", controls = "coding")
  @template.platform.editor.tab(row = "show", id = "result", label = "Tests", controls = "runs")
</div>
@endif
<div class="${view.isAssessment() ? "panes assessment" : "panes"}" id="session" data-id="${view.round().id().text()}" data-paused="${view.round().paused() ? "true" : null}">
  @if(view.round().paused())
  <div class="page narrow">@template.platform.html.panel(
      eyebrow = "The clock has stopped",
      title = "Paused",
      text = "Your work is saved. You'll see the question again when you resume.",
      actions = @`
        <form method="post" action="${view.address()}/resume"><button class="primary big">Resume</button></form>
        <a class="or" href="${view.round().plan().loop().map(id -> "/mocks/" + id).orElse("/mocks")}">Come back later</a>`)</div>
  @elseif(view.coding().isPresent())
  @template.interview.room.coding(view = view, coding = view.coding().get())
  @elseif(!view.room().isEmpty())
  !{var invitation = view.invitation().orElseThrow();}
  <div class="page narrow">
    @template.platform.html.panel(
        eyebrow = invitation.heading(),
        title = view.question().get().name(),
        text = invitation.text(),
        actions = @`<form method="post" action="${view.room()}"><button class="primary big">${invitation.button()}</button></form>`)
  </div>
  @elseif(view.question().isPresent())
  !{var question = view.question().get();}
  @if(!question.code().isEmpty())
  <section class="sheet" id="problem" aria-label="Code to review">
    <pre class="value" tabindex="0" role="group" aria-label="Code to review">${question.code()}</pre>
  </section>
  @endif
  <section class="desk notes-desk" aria-labelledby="notes-title">
    @template.interview.room.answer(view = view, question = question)
  </section>
  @else
  <div class="page narrow">@template.platform.html.empty(
      title = "Nothing to do here",
      text = "Onsite had no exercise for this round, or it no longer exists. End the round to continue.")</div>
  @endif
  @if(view.talk().isPresent() && !view.round().paused() && view.room().isEmpty())
  @template.interview.room.talk(view = view)
  @endif
</div>
@if(view.isAssessment())@template.interview.room.assessment-ending(view = view)@else@template.interview.room.ending(view = view)@endif
