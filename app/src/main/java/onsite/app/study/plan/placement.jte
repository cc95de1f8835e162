@import onsite.app.platform.html.Icons
@import onsite.app.platform.web.PageLayout
@import onsite.app.study.plan.PlacementPages
@param PageLayout chrome
@param PlacementPages.View view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/today">Today</a></p>
    <h1>Skip what you know</h1>
    <p class="lead">
      Try any of these problems. Solve one without hints, in at most two submissions, and your plan skips the lessons
      and the easy problems of its patterns. If you're stuck after ten minutes, leave it: your plan will teach it.
    </p>
  </header>
  <ol class="tasks" id="placement">
    @for(var row : view.rows())
    <li class="${row.passed() ? "done" : null}">
      <a href="${row.address()}">
        ${Icons.of(row.passed() ? "circle-check" : "circle")}
        <span class="name">
          ${row.problem().name()}
          <small class="why">${row.patterns()}</small>
          @if(!row.result().isEmpty())<small class="why">${row.result()}</small>@endif
        </span>
        <span class="time">${row.problem().minutes()} min</span>
      </a>
    </li>
    @endfor
  </ol>
  @if(view.followsPaths())
  <form method="post" action="/placement">
    <button class="primary big">${view.hasPassedAny() ? "Update today's list" : "Back to my plan"}</button>
  </form>
  @else
  <p>This only shortens a plan that follows the learning paths. You can choose them in <a href="/plan">your plan</a>.</p>
  @endif
</div>
`)
