@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.debrief.AssessmentDebrief view
!{var round = view.round(); var unsolved = view.unsolved();}
@template.platform.answers.debrief(
    chrome = chrome,
    view = view.debrief(),
    parts = view.parts(),
    next = @`
      @if(view.onward().isPresent())
      @template.platform.answers.onward(address = view.onward().get())
      @elseif(unsolved.isPresent())
      @template.platform.html.panel(
          eyebrow = "Up next",
          size = "small",
          title = unsolved.get().name(),
          text = "Finish it without the clock.",
          actions = @`<a class="button primary big" href="${unsolved.get().address()}">Open</a>`)
      @endif
    `,
    moment = @`
      @if(view.isJudging())<p class="notice warn">Onsite is still judging your code, so your score can still go up. <a href="${round.address()}">Check again</a></p>@endif
      @for(var failure : view.failures())
      <div class="stack failed-problem">
        <h2>${failure.problem()}: ${failure.verdict()}</h2>
        @if(failure.test().isPresent())
        @template.interview.debrief.failed-test(test = failure.test().get())
        @endif
        <p><a href="${failure.address()}">See your code and its result</a></p>
      </div>
      @endfor
    `,
    more = @`
      @template.platform.answers.fold(title = "How the tests count", content = @`
        <p>
          Each problem has hundreds of tests, and even a wrong answer passes many of them. So they count in groups: you earn a group if you pass all of its tests.
          Half of the groups have small inputs. If your code gets stuck on a test, Onsite stops it, and the later tests don't run.
        </p>
        <p>${onsite.coach.mock.AssessmentScore.RULE}</p>
      `)
    `)
