@import onsite.app.exercises.levels.FailingCalls
@import onsite.app.platform.html.Icons
@param FailingCalls view
<section id="failing-calls" class="${view.before().size() > 3 ? "tall" : null}">
  <h2>${view.title()}</h2>
  @if(view.wrong().isEmpty())<p class="hint-line">These are the results that the calls should have.</p>@endif
  <ol class="tale calls">
    <li class="setup"><code>${view.before().getFirst()}</code></li>
    @for(var call : view.before().subList(1, view.before().size()))<li><code>${call}</code></li>@endfor
    <li class="${view.wrong().isPresent() ? "values" : "values setup"}">
      @if(view.wrong().isPresent())
      !{var wrong = view.wrong().get();}
      <p id="wrong-call"><code>${wrong.call()}</code> <span class="v-wa">is wrong</span></p>
      <div><h3>Expected</h3><pre class="value" tabindex="0" role="group" aria-label="Expected">@template.platform.html.marked(value = wrong.results().expected(), side = "expected")</pre></div>
      <div><h3>Yours</h3><pre class="value" tabindex="0" role="group" aria-label="Yours">@template.platform.html.marked(value = wrong.results().actual(), side = "actual")</pre></div>
      @endif
      @if(!view.message().isEmpty())
      <p class="say">
        @if(view.line().isPresent())
        <button type="button" class="small at" data-line="${view.line().get()}" data-column="0" data-severity="error"
            data-text="${view.message()}">Line ${view.line().get()}</button>
        @endif
        ${view.message()}
      </p>
      @endif
    </li>
  </ol>
  <pre id="failing-input" hidden>${view.input()}</pre>
  <div class="input-actions"><button type="button" class="small" data-take="failing-input" title="Copy these calls to the Your input tab">${Icons.of("play")}Use as input</button></div>
</section>
