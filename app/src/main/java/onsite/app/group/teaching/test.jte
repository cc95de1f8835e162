@param onsite.app.group.teaching.AssignmentProgressQueries.FailedTest test
<dl class="failed-test">
  @if(!test.isSmallest())<dt>Test</dt><dd>${test.name()}</dd>@endif
  @if(test.input().isPresent())<dt>${test.isSmallest() ? "Smallest input" : "Input"}</dt><dd><code>${test.input().get()}</code></dd>@endif
  @if(test.expected().isPresent())<dt>Expected</dt><dd><code>${test.expected().get()}</code></dd>@endif
</dl>
