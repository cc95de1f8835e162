@import onsite.app.study.guide.SolvedProblemBars
@param SolvedProblemBars bars
<div class="sides">
  <div class="table-frame">
  <table class="dense">
    <caption class="unseen">Solved and available problems by category@if(bars.targeted()), and how many the guide recommends@endif</caption>
    <thead>
      <tr>
        <th scope="col">Category</th>
        <th scope="col" class="number">Solved</th>
        <th scope="col" class="number"><abbr title="In the catalog">Total</abbr></th>
        @if(bars.targeted())<th scope="col" class="number"><abbr title="How many the guide recommends">Guide</abbr></th>@endif
        <th scope="col" class="wide-only"><span class="unseen">As a bar</span></th>
      </tr>
    </thead>
    <tbody>
    @for(var row : bars.categories())
    <tr>
      <th scope="row"><a href="${row.address()}">${row.label()}</a></th>
      <td class="number">${row.solved()}</td>
      <td class="number">${row.there()}</td>
      @if(bars.targeted())<td class="number">${row.target() == 0 ? "" : String.valueOf(row.target())}</td>@endif
      <td class="wide-only">@template.study.guide.bar(solved = row.solvedWidth(), there = row.thereWidth())</td>
    </tr>
    @endfor
    </tbody>
    <tfoot><tr>
      <th scope="row"><a href="${bars.total().address()}">${bars.total().label()}</a></th>
      <td class="number">${bars.total().solved()}</td>
      <td class="number">${bars.total().there()}</td>
      @if(bars.targeted())<td class="number">${bars.total().target()}</td>@endif
      <td class="wide-only">@template.study.guide.bar(solved = bars.total().solvedWidth(), there = bars.total().thereWidth())</td>
    </tr></tfoot>
  </table>
  </div>
  <div class="table-frame">
  <table class="dense">
    <caption class="unseen">Solved and available problems by difficulty, with their shares</caption>
    <thead>
      <tr>
        <th scope="col">Difficulty</th>
        <th scope="col" class="number">Solved</th>
        <th scope="col" class="number">Share</th>
        @if(bars.targeted())<th scope="col" class="number"><abbr title="The share that the guide recommends">Guide</abbr></th>@endif
        <th scope="col" class="number"><abbr title="In the catalog">Total</abbr></th>
        <th scope="col" class="number">Share</th>
      </tr>
    </thead>
    <tbody>
    @for(var share : bars.difficulties())
    <tr>
      <th scope="row"><a href="${share.address()}">@template.platform.registry.difficulty(difficulty = share.difficulty())</a></th>
      <td class="number">${share.solved()}</td>
      <td class="number">${share.solvedShare()}</td>
      @if(bars.targeted())<td class="number">${share.asked()}</td>@endif
      <td class="number">${share.there()}</td>
      <td class="number">${share.thereShare()}</td>
    </tr>
    @endfor
    </tbody>
  </table>
  <p class="hint-line last">@if(bars.targeted())Total: problems in Onsite. Guide: what the interview guide recommends, ${bars.total().target()} problems in all. @endif
    <span class="key"><svg class="bar" viewBox="0 0 10 6" width="10" height="6" aria-hidden="true"><rect class="fill" width="10" height="6"/></svg>solved</span>
    <span class="key"><svg class="bar" viewBox="0 0 10 6" width="10" height="6" aria-hidden="true"><rect class="there" width="10" height="6"/></svg>available</span>
    @if(bars.targeted()) <span class="key"><svg class="bar" viewBox="0 0 10 6" width="10" height="6" aria-hidden="true"><rect class="track" width="10" height="6"/></svg>recommended</span>@endif</p>
  </div>
</div>
