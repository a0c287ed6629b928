# A report of workers, with a row for each position.
name: ADP
for: census
recognizedBy:
  - Associate ID
  - Position ID
  - Payroll Name
  - Position Status
  - Worker Category Description
  - Hire/Rehire Date
  - Regular Pay Rate Description
  - Regular Pay Rate Amount
  - FLSA Description
  - "Primary Address: Zip / Postal Code"
  - "Legal / Preferred Address: Zip / Postal Code"
columns:
  Associate ID: ID
  Payroll Name: name
  Legal First Name: first name
  Legal Last Name: last name
  "Payroll Name: First Name": first name
  "Payroll Name: Last Name": last name
  Birth Date: date of birth
  Tobacco User: tobacco
  Position Status: status
  Worker Category Description: status
  Hire Date: hire date
  Hire/Rehire Date: hire date
  Termination Date: end date
  Annual Salary: yearly income
  # For an hour or for a paycheck, as its description says.
  Regular Pay Rate Amount: income or pay
  Regular Pay Rate Description: pay unit
  FLSA Description: exempt
  "Primary Address: Zip / Postal Code": ZIP code
  "Legal / Preferred Address: Zip / Postal Code": ZIP code
  "Primary Address: State / Territory Code": state
unused:
  - Termination Reason Description
  - Regular Pay Effective Date
  - Additional Rates Effective Date
  - Rate {n}
  - Standard Hours
  - Primary Position
