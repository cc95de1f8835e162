@param onsite.app.interview.debrief.FailedTest test
<div class="evidence failing">
  <section>
    @template.platform.report.evidence(evidence = test.evidence())
    @if(test.isExcerpt())
      <p class="hint-line excerpt">This test is too long to show here. <a href="${test.address()}">Open the test</a></p>
    @endif
  </section>
</div>
