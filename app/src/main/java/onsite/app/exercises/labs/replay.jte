@import onsite.app.platform.editor.ResultView
@import onsite.app.exercises.labs.LabReplayFigure
@param LabReplayFigure view
@param ResultView<?> page = null
@if(page == null)
<section class="tall">
  <p class="told"><strong>${view.title()}</strong></p>
  @template.exercises.labs.story(view = view.diagram("", null))
</section>
@else
!{var story = view.diagram(page.address(), page.request().context().queryParam("unfold")); String id = page.stored().id().text();}
<section class="tall">
  <h2 class="told">${view.title()}</h2>
  @if(view.failed())<p class="hint-line">${story.needs()} If you're stuck, take a hint.</p>@endif
  @if(!view.caveat().isEmpty())<p class="notice warn">${view.caveat()}</p>@endif
  <div class="row replaying">
    <a class="button small" href="${page.editor(page.request().stage())}&amp;replay=${id}" data-replay="${id}">${view.failed() ? "Try your fix on it" : "Try your code on it"}</a>
    <form method="post" action="${page.address()}/replay"><button class="small">Run this story again</button></form>
    @if(view.line() > 0)<button type="button" class="small at" data-line="${view.line()}" data-column="0" data-severity="error" data-text="${view.title()}">Line ${view.line()}</button>@endif
    <a class="own-page" href="${page.address()}">Open the story</a>
    <span class="hint-line">In your terminal: <code>./onsite lab replay ${id} [FILE]</code></span>
  </div>
  @template.exercises.labs.story(view = story)
</section>
@endif
