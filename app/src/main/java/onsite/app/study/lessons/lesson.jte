@import onsite.app.study.lessons.LessonBlock
@import onsite.app.study.lessons.LessonView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param LessonView view
!{var lesson = view.lesson();}
@template.platform.web.layout(chrome = chrome, script = "study/lesson.js", content = @`
<div class="page narrow lesson-page" data-reloads="${view.ran().isPresent() || !view.answers().isEmpty() ? lesson.address() : null}">
  <header>
    <p class="trail"><a href="/lessons">Lessons</a></p>
    <h1>${lesson.title()}</h1>
    <p class="row muted">
      <span>${view.status()}</span>
      @if(!view.isWorked() && !view.finished() && !view.checkFirst())<a href="${lesson.address()}?check">I know this</a>@endif
      @if(view.unfolded() < Integer.MAX_VALUE && view.sections().size() > 1 || !view.showsText())<a href="${lesson.address()}?all">Open the whole ${view.isWorked() ? "design" : "lesson"}</a>@endif
    </p>
    @if(!view.finished() && !view.readFirst().isEmpty())
    <p class="notice row" id="read-first">
      This lesson builds on these. If they're new to you, read them first:
      @for(var earlier : view.readFirst())<a href="${earlier.address()}">${earlier.title()}</a> @endfor
    </p>
    @endif
  </header>
  @if(view.checkFirst())@template.study.lessons.quiz(view = view)@endif
  @if(view.showsText())
  @for(var section : view.sections())
  <div class="blocks" id="after-${section.after()}" hidden="${section.after() > view.unfolded()}">
    @for(var block : section.blocks())
    @if(block instanceof LessonBlock.Prose prose)
    <div class="prose">${prose.html()}</div>
    @elseif(block instanceof LessonBlock.Drawn drawn)
    @template.platform.drawing.drawing(drawing = drawn.drawing())
    @elseif(block instanceof LessonBlock.Code code)
    @template.platform.editor.solutions(solutions = code.tabs(), language = view.language())
    @elseif(block instanceof LessonBlock.Calculation calculation)
    <dl class="calculation">@for(var step : calculation.steps())<dt>${step.name()}</dt><dd>${step.formula()} = <strong>${step.result()}</strong></dd>@endfor</dl>
    @elseif(block instanceof onsite.app.study.lessons.WatchedRun run)
    @template.study.lessons.watch(run = run)
    @elseif(block instanceof LessonBlock.Claim claim)
    @template.study.lessons.claim(view = view, claim = claim)
    @elseif(view.checkFirst())
    <p><a href="#check">Answer the questions again</a></p>
    @else
    @template.study.lessons.quiz(view = view)
    @endif
    @endfor
    !{boolean endsDesign = view.isWorked() && section.after() == view.sections().getLast().after();}
    @if(endsDesign && view.finished())
    <p class="row" id="read">
      <span>You've read this worked design.</span> <a class="button primary" href="/today">Back to Today</a>
    </p>
    @elseif(endsDesign)
    <form method="post" action="${lesson.address()}/open">
      <button name="read" value="yes">Mark as read</button>
    </form>
    @endif
  </div>
  @endfor
  @endif
</div>
`)
