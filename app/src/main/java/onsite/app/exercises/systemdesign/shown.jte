<%-- A run that a model asked for. --%>
@param onsite.app.exercises.systemdesign.ShownRunView view
!{var taken = view.taken();}
<div class="diving" id="shown-run">
  <div class="result-head ${view.tone()}">
    <h2 id="result" tabindex="-1">${view.headline()}</h2>
    <p>${view.run().words()}</p>
  </div>
  @if(view.now().design().hasChangedSinceRun())
  <p class="hint-line">Your design has changed since this run.</p>
  @endif
  @if(view.hasNumbers())
  <div class="two">
    @template.platform.drawing.throughput(chart = view.chart(), summary = view.run().words())
    @template.platform.drawing.canvas(canvas = view.canvas())
  </div>
  @endif
  @if(!taken.isEmpty())
  <section id="from-your-words">
    <h3>From your words</h3>
    <ul>
      @for(var each : taken)
      <li>${each.sentence()} @for(String quote : each.quotes())<q>${quote}</q> @endfor</li>
      @endfor
    </ul>
  </section>
  @endif
  @if(!view.run().assumed().isEmpty())
  <section id="assumed">
    <h3>Assumed</h3>
    <ul>
      @for(String sentence : view.run().assumed())
      <li>${sentence}</li>
      @endfor
    </ul>
  </section>
  @endif
  <p class="hint-line">If that's not what you meant, say so, or correct it under <a href="#understanding">How the simulator reads it</a>.</p>
</div>
