fencing: false
