@param onsite.incident.capacity.CapacityExercise.Field field
<div class="field"><label for="${field.name()}">${field.label()}</label><input type="text" id="${field.name()}" name="${field.name()}" inputmode="numeric" autocomplete="off" required></div>
