@import onsite.app.platform.report.ProblemStatement
@param ProblemStatement statement
@param boolean usable = false
@for(var block : statement.blocks())
  @if(block instanceof ProblemStatement.Block.Prose prose)
  <div class="prose">${prose.html()}</div>
  @elseif(block instanceof ProblemStatement.Block.Sample sample)
  <section class="example" aria-label="Example ${sample.number()}" hidden="${sample.isRepeat()}">
    <header>
      <h3>Example ${sample.number()}</h3>
      @if(usable)
      <button type="button" class="small plain muted" data-take="${sample.id()}"
          aria-label="Use as input: Example ${sample.number()}"
          title="Copy this input to the Your input tab">Use as input</button>
      @endif
    </header>
    <dl>
      <dt>${sample.answer().isEmpty() ? "Calls" : "Input"}</dt><dd><pre>${ProblemStatement.wrappable(sample.shown())}</pre></dd>
      @if(!sample.answer().isEmpty())<dt>Answer</dt><dd><pre>${ProblemStatement.wrappable(sample.answer())}</pre></dd>@endif
    </dl>
    @template.platform.report.pictures(json = sample.pictures())
    @if(usable)<pre id="${sample.id()}" hidden>${sample.input()}</pre>@endif
    <div class="prose">${sample.explanation()}</div>
  </section>
  @endif
@endfor
