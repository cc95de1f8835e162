<%-- The place in a conversation's log for a model's words while they arrive. room/talk.js fills it. --%>
@param String model
<div class="by-model" id="arriving" aria-hidden="true"><b>Interviewer (AI: ${model})</b><div class="prose"></div></div>
