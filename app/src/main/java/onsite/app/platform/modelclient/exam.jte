<%-- The jobs that the model may do, and the button that gives it the exam. --%>
@param onsite.app.platform.modelclient.ExamView exam
@param String address
<div id="model-exam" class="stack" tabindex="-1">
  <h3>What it can do</h3>
  <dl class="exam-results">
    @for(var row : exam.rows())
      <div data-passed="${row.passed()}">
        <dt>${row.job().label()}</dt>
        <dd><b>${row.state()}.</b> ${row.words()}</dd>
      </div>
    @endfor
  </dl>
  @if(!exam.trouble().isEmpty())<p class="notice bad" role="alert">The exam stopped. ${exam.trouble()}</p>@endif
  @if(exam.running())
    <form method="post" action="${address}/wait" data-parts="model-exam language-model-note" data-soon="0">
      <p class="hint-line" role="status">It's taking the exam. You can leave this page.</p>
      <button class="small without-script">Check again</button>
    </form>
  @elseif(!exam.isComplete())
    <form method="post" action="${address}" data-parts="model-exam language-model-note" data-focus="model-exam" class="stack">
      <p id="exam-cost">The exam checks which of these jobs the model can do. ${exam.cost()} Results are good for 30 days.</p>
      <div class="row"><button class="${exam.isNew() ? "primary" : null}">${exam.isNew() ? "Start the exam" : "Repeat the parts that it hasn't passed"}</button></div>
    </form>
  @endif
</div>
