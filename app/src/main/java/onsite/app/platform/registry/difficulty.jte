@import onsite.exercise.text.HumanFormat
@import onsite.exercise.Difficulty
@param Difficulty difficulty
<span class="difficulty ${difficulty.id()}"><svg viewBox="0 0 14 12" aria-hidden="true">
  <rect x="0" y="8" width="3" height="4" fill="currentColor"/>
  <rect x="5" y="4" width="3" height="8" fill="currentColor" opacity="${difficulty != Difficulty.EASY ? "1" : "0.25"}"/>
  <rect x="10" y="0" width="3" height="12" fill="currentColor" opacity="${difficulty == Difficulty.HARD ? "1" : "0.25"}"/>
</svg>${HumanFormat.capitalize(difficulty.id())}</span>
