<%-- A pasted question's facts, on its start page. --%>
@param onsite.app.exercises.systemdesign.PastedDesignView view
!{var brief = view.design().brief();}
<section class="stack pasted-facts" aria-labelledby="facts-title" id="facts">
  <div class="list-head">
    <h2 id="facts-title">The facts</h2>
    <a href="${view.address()}">Edit or delete</a>
  </div>
  @if(view.proposing())
    <form method="post" action="${view.address()}/wait" class="row" data-soon="500">
      <span role="status">${view.model().orElse("The model")} is choosing the requirements, the scale and the deep dives. You can leave, and come back later.</span>
      <button class="small">Check again</button>
    </form>
  @elseif(brief.hasFacts())
    <p>
      @if(!view.design().proposedBy().isEmpty())${view.design().proposedBy()} proposed these facts, and nobody has checked them.@endif
      The interviewer answers from them. Leave them closed if you want to practice asking for them.
    </p>
    <div class="folds">
      @template.platform.answers.fold(title = "Show the facts", id = "fixed-facts", content = @`
        @if(!brief.features().isEmpty())<h3>Requirements</h3><p>${brief.features()}</p>@endif
        @if(!brief.scale().isEmpty())<h3>Scale</h3><p>${brief.scale()}</p>@endif
        @if(!brief.targets().isEmpty())<h3>Latency, availability and consistency</h3><p>${brief.targets()}</p>@endif
        @if(!brief.answers().isEmpty())
          <h3>Other answers</h3>
          <ul>@for(String line : brief.answers())<li>${line}</li>@endfor</ul>
        @endif
        @if(!brief.dives().isEmpty())
          <h3>Deep dives</h3>
          <ol>@for(String line : brief.dives())<li>${line}</li>@endfor</ol>
        @endif
      `)
    </div>
  @else
    @if(!view.failure().isEmpty())<p class="notice warn" role="status">${view.failure()} Your question is saved.</p>@endif
    <p>There are no facts yet, so the interviewer will tell you to assume a number and state it, and will ask two general deep-dive questions.</p>
    <form method="post" action="${view.address()}/propose" class="row">
      @if(view.model().isPresent())<button>Have ${view.model().get()} propose facts</button>@endif
      <a class="button" href="${view.address()}">Type the facts</a>
    </form>
  @endif
  @template.platform.practice.done(rate = view.rating())
</section>
