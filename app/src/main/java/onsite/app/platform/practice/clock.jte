@param int minutes
@param boolean primary
@param boolean spoken = true
<section class="rehearsal" id="rehearsal" data-seconds="${60 * minutes}" aria-label="Your answer" hidden>
  <p class="clock" id="clock" role="timer"><span class="time">${minutes}:00</span></p>
  <label hidden="${!spoken}"><input type="checkbox" id="record" aria-describedby="private"> Record my voice</label>
  <button type="button" class="${primary ? "primary big" : "big"}" id="start">${spoken ? "Answer out loud" : "Start the clock"}</button>
  <p class="hint-line" id="private" hidden>The recording stays in this tab, and it’s gone once you leave the page.</p>
  <p class="complaint" id="trouble" role="alert" hidden></p>
  <audio id="playback" controls aria-label="Your recording" hidden></audio>
</section>
