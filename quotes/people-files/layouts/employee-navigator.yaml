# The census of employees, with a row for each.
name: Employee Navigator
for: census
recognizedBy:
  - Annual Benefit Salary
  - Annual Benefit Salary Effective Date
  - ACA Classification
  - Reporting Year W2 Earnings
  - Statutory Class
  - Benefit Work State
  - Is Collectively Bargained
  - Affiliate Hire Date
columns:
  Employee ID: ID
  Date of Birth: date of birth
  Tobacco User: tobacco
  ACA Classification: status
  Hire Date: hire date
  Rehire Date: hire date
  Termination Date: end date
  Retire Date: end date
  Annual Base Salary: yearly income
  Hourly Rate: hourly rate
  Is Exempt: exempt
  Zip Code: ZIP code
values:
  # These stay the same when someone leaves. Variable hours are included, like part-time work.
  ACA Classification: { Eligible: Full-time, Variable: Part-time, Variable Hour: Part-time }
unused:
  - Payroll Group
  - Payroll ID
  - Time Clock ID
  - Salary Effective Date
  - Annual Benefit Salary
  - Annual Benefit Salary Effective Date
  - Reporting Year W2 Earnings
  - Statutory Class
  - Benefit Work State
  - Is Full Time
  - Is Collectively Bargained
  - On Wellness
  - Original Hire Date
  - Affiliate Hire Date
  - Termination Reason
