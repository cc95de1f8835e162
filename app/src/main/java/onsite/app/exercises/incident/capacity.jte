@import onsite.app.exercises.incident.CapacityView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param CapacityView view
!{var exercise = view.exercise();}
@template.platform.web.layout(chrome = chrome, script = "incident.js", content = @`
<div class="page stack wide" id="incident" data-address="${view.address()}" data-live="true" data-layout="${view.answer().isPresent() ? "checking" : "measuring"}">
  <section aria-labelledby="task">
    <h1 id="task">${exercise.title()}</h1>
    <p class="lead">${exercise.task()}</p>
    <p class="notice" id="state" role="status" data-fresh>${view.state()}</p>
    <p class="notice bad" id="offline" role="alert" hidden>Onsite isn't responding. Your runs are saved.</p>
  </section>
  @if(exercise.knob().isPresent())
  <section aria-labelledby="measure">
    <h2 id="measure">Measure</h2>
    @if(view.answer().isEmpty())
    <form class="fields" method="post" action="${view.address()}/measure" data-stays>
      @template.exercises.incident.number(field = exercise.knob().get())
      <p><button>Run a load test</button></p>
    </form>
    @endif
    <div id="trials" data-fresh>@if(!view.trials().isEmpty())@template.exercises.incident.runs(view = view, runs = view.trials())@endif</div>
  </section>
  @endif
  @if(view.answer().isEmpty())
  <section aria-labelledby="answer">
    <h2 id="answer">Your answer</h2>
    <form class="fields" method="post" action="${view.address()}/answer" data-stays>
      @for(var field : exercise.answers())@template.exercises.incident.number(field = field)@endfor
      <p><button class="primary">Check my answer</button></p>
    </form>
  </section>
  @endif
  <form method="post" action="${view.address()}/end"><button class="link">Stop the shop</button></form>
</div>
`)
