<%-- The result of the model's check, and the button that starts it. --%>
@param onsite.app.platform.modelclient.CheckView check
@param String address
<div id="model-check" class="stack" tabindex="-1">
  <h3>The check</h3>
  @if(check.running())
    <form method="post" action="${address}/wait" data-parts="model-check language-model-note" data-soon="0">
      <p class="hint-line" role="status">It's grading a few sample rounds. You can leave this page.</p>
      <button class="small without-script">Refresh</button>
    </form>
  @elseif(check.passed())
    <p id="check-result"><b>Passed.</b> ${check.lacksTools() ? "It can grade. It can't interview, because it doesn't call tools." : "It can interview and grade."}</p>
  @else
    <p id="check-result">
      @if(check.result().isPresent())
        <b>Failed.</b> It didn't grade every sample round correctly. It still gives advice, but its grades don't count, and your rounds are guided instead.
      @else
        <b>Not checked yet.</b> Before it can interview or grade, it has to grade a few sample rounds correctly.
      @endif
    </p>
    @if(!check.trouble().isEmpty())<p class="notice bad" role="alert">The check stopped. ${check.trouble()}</p>@endif
    @if(check.needsYes())
      <p class="hint-line">Allow the model first.</p>
    @else
      <form method="post" action="${address}" data-parts="model-check language-model-note" data-focus="model-check" class="row">
        <button class="${check.result().isEmpty() ? "primary" : null}">${check.result().isEmpty() ? "Start the check" : "Repeat the check"}</button>
        <span class="hint-line">It takes one short request, and the result lasts 30 days.</span>
      </form>
    @endif
  @endif
</div>
