@import onsite.app.study.guide.ApproachesView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ApproachesView.Index view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
  @template.platform.practice.tabs(chrome = chrome, current = "/problems")
  <h1>When to use which</h1>
  <p class="lead">Compare the approaches to each problem: what they cost, and when to choose each one. Solutions to problems you haven't solved stay hidden until you open them.</p>
  @if(view.isEmpty())
  @template.platform.html.empty(
      title = "Nothing to compare",
      text = "No editorial in the content folder has a table of approaches.",
      action = "Open Setup",
      address = "/setup#content")
  @else
  <ul class="tiles" aria-label="Chapters">
    @for(var row : view.categories())
    <li>
      <a href="${row.address()}">@template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.ofChapter("problem", row.label()))
        <b>${row.label()}</b><span>${row.approaches()} approaches to ${onsite.exercise.text.HumanFormat.count(row.problems(), "problem", "problems")}</span></a>
    </li>
    @endfor
  </ul>
  <div class="folds guide">@template.platform.html.fold(title = "By topic", content = @`
    <p class="list-links inside">@for(var topic : view.topics())<a href="${topic.address()}">${topic.name()}</a> @endfor</p>
  `)</div>
  @endif
  @if(!view.handouts().isEmpty())
  <section class="guide" aria-labelledby="handouts">
    <h2 id="handouts">Handouts</h2>
    <ul class="shortcuts">@for(var handout : view.handouts())<li><a href="${handout.address()}">${handout.title()}</a></li>@endfor</ul>
  </section>
  @endif
</div>
`)
