@import onsite.app.platform.practice.LessonProgress
@import onsite.app.platform.html.Icons
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param LessonProgress view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header><h1>Lessons</h1><p class="lead">One idea in ten minutes. Predict what will happen, then watch it run.</p></header>
  @if(view.catalog().byChapter().isEmpty())@template.platform.html.empty(
      title = "No lessons",
      text = "The content folder has none. You can still practice.",
      action = "See all exercises",
      address = "/practice")@endif
  @for(var chapter : view.catalog().byChapter().entrySet())
  <section>
    <div class="list-head"><h2>${chapter.getKey()}</h2></div>
    <ul class="tasks">
      @for(var lesson : chapter.getValue())
      !{boolean done = view.isFinished(lesson);}
      <li class="${done ? "done" : null}">
        <a href="${lesson.address()}">
          ${Icons.of(done ? "circle-check" : "circle")}
          @if(done)
          <span class="unseen">Done:</span>
          @endif
          <span class="name">${lesson.title()}<small class="why">${lesson.about()}</small></span>
        </a>
      </li>
      @endfor
    </ul>
  </section>
  @endfor
</div>
`)
