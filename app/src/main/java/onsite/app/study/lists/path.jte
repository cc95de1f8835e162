@import onsite.app.platform.html.Icons
@param onsite.app.study.lists.LearningPathView view
!{var lesson = view.path().lesson();}
@template.platform.html.fold(title = "Learning path: " + lesson.title(), note = view.tally(), unit = "done", open = view.open(), id = "path", content = @`
  <ul class="tasks dense">
    @for(var earlier : view.readFirst())
    <li><a href="${earlier.address()}">
      ${Icons.of("file-text")}
      <span class="name">Lesson: ${earlier.title()}</span>
      <small>This path builds on it.</small>
    </a></li>
    @endfor
    <li class="${view.lessonFinished() ? "done" : null}"><a href="${lesson.address()}">
      ${Icons.of(view.lessonFinished() ? "circle-check" : "file-text")}
      <span class="name">Lesson: ${lesson.title()}</span>
      <small>${view.readFirst().isEmpty() ? "Start here. " : ""}Each problem below adds one idea.</small>
    </a></li>
  </ul>
  @template.study.lists.rows(items = view.problems())
  <p class="hint-line">New to this? Choose <b>Learning paths</b> as the list in <a href="/plan">your plan</a>, and it takes you through all of them in order:</p>
  <nav class="list-links" aria-label="All learning paths">
    @for(var each : view.all())
    <a href="/problems?path=${each.slug()}#path" aria-current="${each.equals(view.path()) ? "true" : null}">${each.lesson().title()}</a>
    @endfor
  </nav>
`)
