@import java.util.Map
@import onsite.app.platform.web.FormParams
@import onsite.app.platform.html.Icons
@param onsite.app.study.lists.OrderedListView.Missing row
!{var problem = row.problem();}
<li id="${problem.anchor()}" class="elsewhere${row.isSolved() ? " done" : ""}">
  <div>
    <button name="${row.isSolved() ? "untick" : "tick"}" value="${problem.anchor()}" disabled="${!row.canChange()}"
        aria-pressed="${String.valueOf(row.isSolved())}"
        aria-label="Solved elsewhere: ${problem.name()}" title="${row.isSolved() ? "Mark as not solved" : "Mark as solved elsewhere"}">
      ${Icons.of(row.isSolved() ? "square-check" : "square")}
    </button>
    @if(problem.link().isEmpty())
    <span class="name">${problem.name()}</span>
    @else
    <a class="name" href="${problem.link()}" target="_blank" rel="noopener noreferrer external">${problem.name()}</a>
    @endif
    <small>${row.isSolved() ? "Solved elsewhere" : "Not on Onsite. Check it off once you've solved it."}</small>
    <span class="time">
      @if(problem.difficulty().isPresent())
      @template.platform.registry.difficulty(difficulty = problem.difficulty().get())
      @endif
      <span class="minutes">
        @if(!row.isSolved())
        <a class="paste" href="${FormParams.address("/pasted-problems", Map.of("text", problem.name()))}" aria-label="Paste it: ${problem.name()}">Paste it</a>
        @endif
      </span>
    </span>
  </div>
</li>
