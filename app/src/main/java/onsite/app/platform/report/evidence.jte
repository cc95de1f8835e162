@import onsite.app.platform.html.Icons
@import onsite.app.platform.report.SubmissionResultView
@param SubmissionResultView.Evidence evidence
@param boolean inEditor = true
<div class="values">
  <div>
    <h3>${evidence.whole() ? "Input" : "Start of the input"}</h3>
    <pre class="value" tabindex="0" role="group" aria-label="Input" id="${evidence.id()}">${evidence.input()}${evidence.whole() ? "" : " …"}</pre>
  </div>
  @if(evidence.expected().isPresent())
  <div>
    <h3>Expected</h3>
    <pre class="value" tabindex="0" role="group" aria-label="Expected">@template.platform.html.marked(value = evidence.expected().get(), side = "expected")</pre>
  </div>
  @endif
  @if(evidence.actual().isPresent())
  <div>
    <h3>${inEditor ? "Yours" : "Returned"}</h3>
    <pre class="value" tabindex="0" role="group" aria-label="${inEditor ? "Yours" : "Returned"}">@template.platform.html.marked(value = evidence.actual().get(), side = "actual")</pre>
  </div>
  @endif
</div>
@if(inEditor && evidence.whole())
<button type="button" class="small" data-take="${evidence.id()}" aria-label="Use as input: ${evidence.title()}" title="Copy this input to the Your input tab">${Icons.of("play")}Use as input</button>
@endif
@if(inEditor)@template.platform.report.pictures(json = evidence.pictures())@endif
