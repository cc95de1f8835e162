@import onsite.app.exercises.assisted.AssistedRoomView
@import onsite.app.platform.html.Icons
@import onsite.codebase.assisted.TestRun
@param AssistedRoomView view
<section class="tests" id="tests" aria-labelledby="tests-title">
  @if(view.tests().isEmpty())
  <h3 id="tests-title">Run the tests to see where you are</h3>
  @else
  !{var run = view.tests().get(); long failed = run.results().stream().filter(it -> !it.passed()).count();}
  @if(run.trouble().isPresent())
  <h3 id="tests-title">The tests couldn't finish</h3>
  @elseif(failed == 0)
  <h3 id="tests-title">All ${run.results().size()} ${view.isRepair() ? "" : "visible "}tests pass</h3>
  @else
  <h3 id="tests-title">${failed} of ${run.results().size()} tests ${failed == 1 ? "fails" : "fail"}</h3>
  @endif
  <p class="hint-line" id="tests-old" hidden="${!view.areTestsOld()}">The code has changed since this run.</p>
  @if(view.areTestsFromDebrief())<p class="hint-line">These are the debrief's results, without your own tests.</p>@endif
  @if(run.trouble().isPresent())<p class="notice bad">${run.trouble().get()}</p>@endif
  @for(var message : run.messages())<span hidden data-file="${message.file()}" data-line="${message.line()}" data-column="${message.column()}">${message.message()}</span>@endfor
  @if(run.messages().isEmpty())
  <ul>
    @for(var test : run.results().stream().sorted(java.util.Comparator.comparing(TestRun.Result::passed)).toList())
    <li class="${test.passed() ? "v-ac" : "v-wa"}">
      ${Icons.of(test.passed() ? "check" : "x")}
      <div>
        <span class="unseen">${test.passed() ? "Passed:" : "Failed:"} </span>${test.name()}
        @if(test.source() != TestRun.Source.VISIBLE)
        <span class="muted">(${test.source() == TestRun.Source.OWN ? "yours" : "hidden"})</span>
        @endif
      @if(!test.passed())<small>${test.message()}</small>@endif
      @if(!test.printed().isBlank())<pre>${test.printed()}</pre>@endif</div></li>
    @endfor
  </ul>
  @endif
  @endif
</section>
