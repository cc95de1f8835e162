@import onsite.app.exercises.objectdesign.FailingScenario
@param FailingScenario view
<section class="${view.steps().size() > 2 ? "tall" : null}">
  <h2 class="told">${view.sentence()}</h2>
  <p class="hint-line">${view.name().isEmpty() ? "The shortest scenario that fails." : "Scenario: " + view.name() + "."}</p>
  @if(!view.caveat().isEmpty())<p class="notice warn">${view.caveat()}</p>@endif
  <ol class="tale">
    @if(!view.setup().isEmpty())<li class="setup">${view.setup()}</li>@endif
    @for(var step : view.steps())<li>${step}</li>@endfor
    <li class="values">
      <div><h3>Expected</h3><pre class="value" tabindex="0" role="group" aria-label="Expected">@template.platform.html.marked(value = view.expected(), side = "expected")</pre></div>
      <div><h3>Yours</h3><pre class="value" tabindex="0" role="group" aria-label="Yours">@template.platform.html.marked(value = view.actual(), side = "actual")</pre></div>
      @if(view.place().isPresent())
      !{var place = view.place().get();}
      <div>
        <h3>Where</h3>
        <span>
          <button type="button" class="small at" data-file="${place.file()}" data-line="${place.line()}" data-column="0"
              data-severity="error" data-text="${view.sentence()}">${place.file()}, line ${place.line()}</button>
        </span>
      </div>
      @endif
    </li>
  </ol>
</section>
